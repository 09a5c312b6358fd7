/** A table's cells count under their headers. Its titles, sheet names and styles change no grade. */
import { mkdirSync, writeFileSync } from "node:fs";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { build } from "node-xlsx";
import { ANN, BOTH, courseWith, LATE } from "./course.fixture";
import { cellsIn, expectCase, type ClassCase } from "./stories.fixture";

interface Sheet {
  data: unknown[][];
  name?: string;
  /** The first row and column of a merged cell, and its last ones. */
  merged?: number[];
  edit?: (xml: string) => string;
}

/** Returns Ann's cell, and what the list of changes says about her. */
async function resultOf(file: string, { data, name = "Sheet", merged, edit = (xml) => xml }: Sheet) {
  const merges = merged ? [{ s: { r: merged[0], c: merged[1] }, e: { r: merged[2], c: merged[3] } }] : [];
  const parts = Object.entries(unzipSync(new Uint8Array(build([{ name, data, options: { "!merges": merges } }]))));
  const { at, grade, imported, listed, said } = courseWith(ANN);
  mkdirSync(at("out"));
  const edited = parts.map(([path, xml]) => [path, strToU8(edit(strFromU8(xml)))]);
  writeFileSync(at(file), zipSync(Object.fromEntries(edited)));
  const penalty = /submitted/i.test(JSON.stringify(data)) ? LATE : { ...LATE, latePenalty: 0 };
  const { exitCode } = await grade({ ...penalty, ...(file === "roster.xlsx" && { roster: at(file) }) });
  if (exitCode !== 0) throw new Error(said());
  return [
    cellsIn(imported()),
    ...listed()
      .filter((line) => line.startsWith("Ann"))
      .map((line) => line.split("  ")[2]),
  ].join(": ");
}

const HEADER = ["login", "submitted", "extension"];
const ROW = ["ann", "2026-12-09 10:00"];
const number = (v: number, z: string) => ({ t: "n", v, z });
const striking = (cell: string) => (xml: string) =>
  xml
    .replace("</fonts>", "<font><strike/></font></fonts>")
    .replace("</cellXfs>", '<xf numFmtId="0" fontId="1"/></cellXfs>')
    .replace(`<c r="${cell}"`, '$& s="1"');
const markingDigit = (mark: string) => (xml: string) =>
  xml.replace(
    /<c r="C2".*?<\/c>/,
    `<c r="C2" t="inlineStr"><is><r><t>2</t></r><r><rPr>${mark}</rPr><t>1</t></r></is></c>`,
  );
const uncomputed = (xml: string) => xml.replace("</workbook>", '<calcPr fullCalcOnLoad="1"/>$&');

const EXTENDED = { data: [HEADER, [...ROW, 2]] };
const TWO_DAYS = "ann 1.5: extension: until 2026-12-09 23:59";

test.each<[string, Sheet, string]>([
  ["this lab's name", { ...EXTENDED, name: "Lab 2" }, TWO_DAYS],
  ["another lab's name", { ...EXTENDED, name: "Lab 2B" }, TWO_DAYS],
  ["another lab's heading", { data: [["", "Lab 2A", "Lab 2B"], ...EXTENDED.data] }, TWO_DAYS],
  ["a bold digit", { ...EXTENDED, edit: markingDigit("<b/>") }, "ann 1.5: extension: until 2026-12-28 23:59"],
  ["a struck extension", { ...EXTENDED, edit: striking("C2") }, TWO_DAYS],
  [
    "a unit in the format",
    { data: [HEADER, [...ROW, number(12, 'General" hours"')]] },
    "ann 1.35: 1 day late; extension: until 2026-12-08 11:59",
  ],
  [
    "a unit in the title",
    { data: [["CS 425 extensions, in hours"], HEADER, [...ROW, 12]] },
    "ann 1.5: extension: until 2026-12-19 23:59",
  ],
  ["a unit without a header", { data: [HEADER, [...ROW, 12, "hours"]] }, "ann 1.5: extension: until 2026-12-19 23:59"],
  [
    "a zone in the title",
    { data: [["All times in JST"], HEADER, ["ann", "2026-12-08 03:00"]] },
    "ann 1.35: 1 day late",
  ],
  [
    "a zone in the format",
    { data: [HEADER, ["ann", number(46_363.9, 'yyyy-mm-dd hh:mm "PST"')]] },
    "ann 1.35: 1 day late",
  ],
  [
    "a whole day in a zone",
    { data: [HEADER, ["ann", "2026-12-10 02:00", number(46_365, 'yyyy-mm-dd "EST"')]] },
    "ann 1.5: extension: until 2026-12-10 04:59",
  ],
  ["a fraction of the last second", { data: [HEADER, ["ann", number(46_363.999997, "yyyy-mm-dd hh:mm")]] }, "ann 1.5"],
  ["a time merged over the extension", { data: [HEADER, ROW], merged: [1, 1, 1, 2] }, "ann 1.2: 2 days late"],
  [
    "the same for one lab part",
    { data: [["login", "Lab 2A submitted", "Lab 2A extension"], ROW], merged: [1, 1, 1, 2] },
    "ann 1.2: 2 days late",
  ],
  [
    "one extension for two labs",
    { data: [["login", "submitted", "extension (1A)", "extension (2A)"], EXTENDED.data[1]], merged: [1, 2, 1, 3] },
    TWO_DAYS,
  ],
])("a roster with %s", async (_, sheet, result) => {
  expect(await resultOf("roster.xlsx", sheet)).toBe(result);
});

test.each<[string, Sheet, string]>([
  ["a struck digit", { ...EXTENDED, edit: markingDigit("<strike/>") }, "2|1"],
  ["a footnote", { ...EXTENDED, edit: markingDigit('<vertAlign val="superscript"/>') }, "2|1"],
  ["an uncomputed formula", { data: [HEADER, [...ROW, { t: "n", v: 0, f: "1+1" }]], edit: uncomputed }, "=1+1"],
])("an extension with %s stops the command", async (_, sheet, words) => {
  await expect(resultOf("roster.xlsx", sheet)).rejects.toThrow(words);
});

const COLUMNS = ["student", "add", "reason"];
const STYLE = ["ann", -1, "Style"];
const DEDUCTED = 'ann 0.5: adjustment: -1, "Style"';

test.each<[string, Sheet, string]>([
  ["is struck through", { data: [COLUMNS, STYLE], edit: striking("B2") }, DEDUCTED],
  ["is on another lab's sheet", { data: [COLUMNS, STYLE], name: "Lab 3A" }, DEDUCTED],
  ["has cells without a header", { data: [COLUMNS, [...STYLE, "bob", -2]] }, DEDUCTED],
  [
    "is marked as denied",
    {
      data: [
        [...COLUMNS, "Regrade status"],
        [...STYLE, "denied"],
      ],
    },
    DEDUCTED,
  ],
  [
    "sums up the others",
    { data: [COLUMNS, STYLE, ["ann", -1, "Total"]] },
    'ann 0: adjustment: -1, "Style"; adjustment: -1, "Total"',
  ],
])("an adjustment counts although it %s", async (_, sheet, result) => {
  expect(await resultOf("out/adjustments.xlsx", sheet)).toBe(result);
});

test("an amount that is merged over two rows withholds the grade", async () => {
  const sheet = { data: [COLUMNS, STYLE, ["ann", null, "Comments"]], merged: [1, 1, 2, 1] };
  await expect(resultOf("out/adjustments.xlsx", sheet)).rejects.toThrow("would count twice");
});

test.each([
  ["extension (days requested),extension (days granted)", "1,2", "keep only one of the two"],
  ["submitted (Pacific)", "1", "ambiguous"],
])("the columns %s stop the command", async (header, cells, words) => {
  await expect(courseWith({ ...ANN, "roster.csv": `login,${header}\nann,${cells}` }).grade(LATE)).rejects.toThrow(
    words,
  );
});

test.each<ClassCase>([
  [
    "a header that names the lab part counts, whatever else it says",
    [{ ...ANN, "roster.csv": "login,submitted,extension (not 2A)\nann,2026-12-09 10:00,1" }],
    [
      "exit 0: ann 1.35",
      "Ann A (ann)  1.35  1 day late; extension: until 2026-12-08 23:59",
      "Bob B (bob)  none  no submission",
    ],
  ],
  [
    "a team for other work in this lab part counts",
    [{ ...ANN, "roster.csv": "login,team,team (2A peer review)\nann,1,3\nbob,2,3" }],
    ["exit 0: ann 1.5, bob 1.5"],
  ],
  [
    "a time of day in the next column has no effect",
    [{ ...ANN, "roster.csv": "login,submitted,time\nann,2026-12-07 00:00,21:00", due: "2026-12-07 17:00" }],
    ["exit 0: ann 1.5"],
  ],
  [
    "a partner's login isn't the student's own",
    [{ ...BOTH, "roster.csv": "name,login (partner),submitted\nAnn A,bob,2026-12-09 10:00\nBob B,ann," }],
    [
      "exit 0: ann 1.2, bob 1.5",
      "Ann A  1.2  2 days late; note: gets the gradebook's row of Ann A (ann) by a guess, because the name is the same",
      "Bob B  1.5  note: gets the gradebook's row of Bob B (bob) by a guess, because the name is the same",
    ],
  ],
])("%s", expectCase);
