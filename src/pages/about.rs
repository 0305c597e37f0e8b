//! The About page: what this copy is, what it stores, and how to cite it.

use faultline_platform::build_info::BuildInfo;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::route::Route;
use yew::prelude::*;

const VERSION: &str = env!("CARGO_PKG_VERSION");
/// As in the licence.
const AUTHORS: &str = "The Faultline contributors";

#[component]
pub fn AboutPage() -> Html {
    let root = use_site().href(&Route::Home, "");
    let build = BuildInfo::current();

    html! {
        <div class="page prose about">
            <h1 tabindex="-1">{ "About Faultline" }</h1>
            <p class="lead">{ "A playground for reliable distributed systems. It is free, and nobody needs an account." }</p>
            <p>{ "The site is a folder of static files, with no server program or database. Your browser computes everything." }</p>
            { this_copy(&build) }
            { licence(&root) }
            { privacy() }
            <h2>{ "How to cite it" }</h2>
            <blockquote>{ citation(&build) }</blockquote>
            <p>{ "To cite one experiment, add its link from Share. The link holds every input of the run." }</p>
            <h2>{ "Accessibility" }</h2>
            <p>
                { "We aim for WCAG 2.2 AA, and have assessed that ourselves. The " }
                <Link to={Route::Accessibility}>{ "accessibility statement" }</Link>
                { " gives the status of each criterion, and lists the known gaps." }
            </p>
        </div>
    }
}

/// Lists the version, and whichever of the other details the build was given.
fn this_copy(build: &BuildInfo) -> Html {
    let row = |name: &'static str, value: Html| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> };
    let link = |url: &String| html! { <a href={url.clone()}>{ url.trim_start_matches("mailto:").to_owned() }</a> };

    let date = build.date.as_ref().map(|date| row("Date", html! { <time>{ date.clone() }</time> }));
    let contact = build.contact.as_ref().map(|contact| row("This site’s contact", link(contact)));
    let source = build.source_url.as_ref().map(|url| row("Source code", link(url)));
    html! { <dl>{ row("Version", version(build).into()) }{ for date }{ for contact }{ for source }</dl> }
}

fn licence(root: &str) -> Html {
    html! {
        <>
            <h2>{ "Licence" }</h2>
            <p>
                { "The text, pictures and code are under the MIT licence. You may use, change and pass them on, if you \
                   keep its notice. The " }
                <a href={format!("{root}LICENSE.txt")}>{ "licence file" }</a>
                { " has its full text, and the licences of the libraries and fonts." }
            </p>
        </>
    }
}

fn privacy() -> Html {
    html! {
        <>
            <h2>{ "Privacy: what is stored, and where" }</h2>
            <p>
                { "Faultline collects nothing, and sends nothing to its makers. There are no cookies and no tracking, and \
                   pages load nothing from other hosts. Like any web server, this site’s host may log who requests which \
                   address. An address can hold a lab’s settings, and your answers to the problem on that page." }
            </p>
            <p>
                { "Your browser stores your answers, progress, exams and settings, and your own decks, programs, stories \
                   and courses. It also keeps a copy of the site, for use offline. " }
                <Link to={Route::Quiz} query="show=settings">{ "Settings and backup" }</Link>
                { " lets you export your work, or delete your progress. Clearing this site’s data in your browser removes \
                   everything." }
            </p>
            <p>
                { "Your lecturer may collect results in two ways. A course package reports your answers and score \
                   to the learning management system that runs it. An embedded lab or card tells your results to the page \
                   around it." }
            </p>
        </>
    }
}

fn version(build: &BuildInfo) -> String {
    match &build.revision {
        Some(revision) => format!("{VERSION}, revision {revision}"),
        None => VERSION.to_owned(),
    }
}

fn citation(build: &BuildInfo) -> String {
    let year = build.date.as_ref().and_then(|date| date.get(..4));
    let year = year.map(|year| format!(" ({year})")).unwrap_or_default();
    let source = build.source_url.as_ref().map(|url| format!(" {url}")).unwrap_or_default();
    format!("{AUTHORS}{year}. {}. Version {}.{source}", Route::Home.title(), version(build))
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;

    #[test]
    fn a_citation_has_only_what_the_build_knows() {
        expect!["The Faultline contributors. Faultline: a playground for reliable distributed systems. Version 0.1.0."]
            .assert_eq(&citation(&BuildInfo::default()));

        let [revision, date, source_url] = ["v2", "2027-01-31", "https://example.org/f"].map(|it| Some(it.to_owned()));
        let citation = citation(&BuildInfo { revision, date, source_url, contact: None });
        assert!(citation.starts_with("The Faultline contributors (2027). "), "{citation}");
        assert!(citation.ends_with(", revision v2. https://example.org/f"), "{citation}");
    }
}
