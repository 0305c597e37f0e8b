// The sheets of a workbook (.xlsx) as comma-separated values, each cell as the spreadsheet shows it. Before each sheet stand
// a form feed and its name.
//
// A workbook is an archive of XML files that name each other (ECMA-376). A spreadsheet keeps 99.9 % as 0.999 and a day as
// a number, and says beside it how to show them.
import { strFromU8, unzipSync } from "./fflate.js";
import { format, getFormatFromId, isDateFormat } from "./numfmt.js";

const BYTES_MAX = 20_000_000; // of one XML file: no deck and no backup has as many
const SINCE_1904 = 1462; // old Macs count days from there

const all = (node, name) => [...(node?.getElementsByTagNameNS("*", name) ?? [])];

/** The words of a cell. Japanese ones may have their pronunciation beside them. */
function words(node) {
  const parts = all(node, "t").filter((part) => part.parentNode.localName !== "rPh");
  return decoded(parts.map(runText).join(""));
}

/** The characters that Unicode has raised or lowered, and the sign for all others, as in `file_import/html.rs`. */
const SCRIPTS = {
  superscript: { plain: "0123456789+-−=()ni", shifted: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿⁱ", sign: "^" },
  subscript: { plain: "0123456789+-−=()", shifted: "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎", sign: "_" },
};

/**
 * Returns a run of rich text, with a superscript written as `2³²` or `2^(k+1)`, and a subscript likewise.
 * @param {Element} part The run's `t` element.
 */
function runText(part) {
  const run = part.parentNode.localName === "r" ? part.parentNode : undefined;
  const script = SCRIPTS[all(run, "vertAlign")[0]?.getAttribute("val")];
  const text = part.textContent.trim();
  if (!script || !text) return part.textContent;

  const shifted = [...text].map((character) => script.shifted[script.plain.indexOf(character)]);
  const marked = script.sign + (shifted.length === 1 ? text : `(${text})`);
  return part.textContent.replace(text, () => (shifted.every(Boolean) ? shifted.join("") : marked));
}

/** `_x000D_` stands for a sign that XML does not allow. */
const decoded = (text) => text.replace(/_x([0-9A-F]{4})_/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));

/** Where a cell stands in its row: `C7` is 2. */
const column = (place) => [...place.replace(/\d+$/, "")].reduce((n, letter) => 26 * n + letter.charCodeAt(0) - 64, 0) - 1;

/** The files of the archive that others name, from the one at `path`. */
function archive(bytes) {
  const isRead = ({ name, originalSize }) => /\.(xml|rels)$/.test(name) && originalSize < BYTES_MAX;
  const files = unzipSync(bytes, { filter: isRead });
  const parsed = (xml) => new DOMParser().parseFromString(strFromU8(xml), "application/xml");
  const read = (path) => files[path] && parsed(files[path]);
  const named = (path) => {
    const list = all(read(path.replace(/[^/]*$/, "_rels/$&.rels")), "Relationship");
    return list.map((one) => ({
      id: one.getAttribute("Id"),
      kind: one.getAttribute("Type").split("/").pop(),
      path: decodeURI(new URL(one.getAttribute("Target"), `file:///${path}`).pathname.slice(1)),
    }));
  };
  return { read, named };
}

/** How the cells of each style show a number. */
function formats(styles) {
  const own = new Map(all(styles, "numFmt").map((one) => [one.getAttribute("numFmtId"), one.getAttribute("formatCode")]));
  return all(all(styles, "cellXfs")[0], "xf").map((style) => {
    const id = style.getAttribute("numFmtId");
    return own.get(id) ?? getFormatFromId(Number(id)) ?? "General";
  });
}

function number(value, pattern, is1904) {
  // As it was typed, not as a narrow column shows it.
  if (pattern === "General") return String(Number(Number(value).toPrecision(15)));
  // What stands between thousands would be taken for a decimal sign somewhere. Commas at the end divide by a thousand.
  const plain = pattern.replace(/([#0?]),(?=[#0?])/g, "$1");
  return format(plain, Number(value) + (is1904 && isDateFormat(pattern) ? SINCE_1904 : 0));
}

/** Reads the bytes of a workbook; throws where they are none. */
export default function tables(bytes) {
  const { read, named } = archive(bytes);
  const main = named("").find(({ kind }) => kind === "officeDocument").path;
  const [book, parts] = [read(main), named(main)];
  const part = (kind) => read(parts.find((one) => one.kind === kind)?.path);
  const strings = all(part("sharedStrings"), "si").map(words);
  const patterns = formats(part("styles"));
  const is1904 = /^(1|true)$/.test(all(book, "workbookPr")[0]?.getAttribute("date1904"));
  const shown = (cell) => {
    const value = all(cell, "v")[0]?.textContent ?? "";
    const kind = cell.getAttribute("t") ?? "n";
    if (kind === "inlineStr") return words(cell);
    if (kind === "s") return strings[value];
    if (kind === "b") return value === "1" ? "TRUE" : "FALSE";
    if (kind !== "n" || value === "") return decoded(value);
    return number(value, patterns[cell.getAttribute("s") ?? 0] ?? "General", is1904);
  };
  const table = (sheet) => {
    const id = [...sheet.attributes].find(({ localName }) => localName === "id").value;
    const rows = [];
    for (const row of all(read(parts.find((one) => one.id === id).path), "row")) {
      const cells = [];
      for (const cell of all(row, "c")) {
        const [place, text] = [cell.getAttribute("r"), shown(cell)];
        cells[place ? column(place) : cells.length] = text && `"${text.replaceAll('"', '""').replaceAll("\f", " ")}"`;
      }
      // Empty rows may be missing, or stand at the very end.
      if (cells.some((cell) => cell)) rows[(row.getAttribute("r") ?? rows.length + 1) - 1] = cells.join(",");
    }
    return rows.join("\n");
  };
  const sheets = all(book, "sheet").filter((sheet) => !sheet.getAttribute("state")?.includes("idden"));
  return sheets.map((sheet) => `\f${sheet.getAttribute("name")}\n${table(sheet)}\n`).join("");
}
