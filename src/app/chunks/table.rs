// The chunk table. `chunks.rs` and `xtask/src/chunk_table.rs` each define `chunk_table!` and include this file.
//
// Labs need no row, because `content/labs.toml` lists them. Nor does a lazy view whose chunk is named after its owner,
// such as `quorum_rest` or `studying_player`: it is precached and packaged with that owner.
//
// The service worker fetches a `precached` chunk on the first visit, and the others on the second.

chunk_table! {
    // Variant: chunk name, render function.
    pages {
        /// The home page and its demo run.
        Home: opening, pages::home_page, precached: true;
        /// The gallery of labs and the course page.
        Catalogue: catalogue, pages::catalogue_page, precached: true;
        /// Lessons, myths, search and About.
        Reading: reading, pages::reading_page, precached: true;
        /// Rounds of cards from a list.
        Studying: studying, pages::card_list_page, precached: true;
        /// Rounds of cards from the student's schedule.
        Daily: daily, pages::daily_page, precached: true;
        /// The Quiz page.
        Quiz: quiz, pages::quiz_page, precached: true;
        /// The list of Solve, and the sheets that draw their own pictures.
        Solve: solving, pages::solve_page, precached: true;
        /// The sheets about availability and reliability.
        DiagramSheets: solving_diagrams, pages::diagram_sheet_page, precached: true;
        /// The sheets about histories and clocks.
        TimelineSheets: solving_timelines, pages::timeline_sheet_page, precached: true;
        /// Exams and problems.
        Assessment: examining, pages::assessment_page, precached: false;
        /// The capacity calculator.
        CapacityCalculator: service, pages::capacity_calculator_page, precached: false;
        /// User decks, including the import parsers.
        UserDecks: own_decks, pages::user_decks_page, precached: false;
        /// Pages for teachers.
        Teaching: teaching, pages::teaching_page, precached: false;
        /// The protocol editor and the player for recorded runs.
        ProtocolEditor: writing, pages::protocol_editor_page, precached: false;
    }
    // Lazy views without an owner: chunk name, and the page chunks that may load it.
    shared {
        definition: _, precached: true;
        sharing: Chunk::Lab(_) | Chunk::Solve | Chunk::DiagramSheets | Chunk::TimelineSheets, precached: true;
        own_material: Chunk::Lab(_) | Chunk::Studying, precached: false;
        story_editor: Chunk::Lab(_), precached: false;
        presenter: Chunk::Lab(_), precached: true;
        real_system: Chunk::Lab(_), precached: false;
        files: Chunk::Lab(_) | Chunk::UserDecks | Chunk::Quiz | Chunk::Studying | Chunk::Teaching | Chunk::ProtocolEditor, precached: false;
    }
}
