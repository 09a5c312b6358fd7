/** What a header's remark or a workbook's layout says is followed, or else the grade waits. */
import { mkdirSync, writeFileSync } from "node:fs";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { build } from "node-xlsx";
import { ANN, BOTH, courseWith, LATE } from "./course.fixture";

interface Sheet {
  data: unknown[][];
  name?: string;
  /** The first row and column of a merged cell, and its last ones. */
  merged?: number[];
  edit?: (xml: string) => string;
}

/** Returns Ann's points, or why she has none. */
async function resultOf(file: string, { data, name = "Sheet", merged, edit = (xml) => xml }: Sheet) {
  const merges = merged ? [{ s: { r: merged[0], c: merged[1] }, e: { r: merged[2], c: merged[3] } }] : [];
  const parts = Object.entries(unzipSync(new Uint8Array(build([{ name, data, options: { "!merges": merges } }]))));
  const { at, grade, imported } = courseWith(ANN);
  mkdirSync(at("out"));
  const edited = parts.map(([path, xml]) => [path, strToU8(edit(strFromU8(xml)))]);
  writeFileSync(at(file), zipSync(Object.fromEntries(edited)));
  const graded = grade({ ...LATE, ...(file === "roster.xlsx" && { roster: at(file) }) });
  return graded.then(({ exitCode }) => (exitCode === 0 ? /ann,(.*)/.exec(imported())![1] : "withheld"), String);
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

test.each<[string, Sheet, string]>([
  ["nothing special", { data: [HEADER, [...ROW, 2]], name: "Lab 2" }, "1.5"],
  ["a unit in the format", { data: [HEADER, [...ROW, number(12, 'General" hours"')]] }, "1.35"],
  ["a time merged over the extension", { data: [HEADER, ROW], merged: [1, 1, 1, 2] }, "1.2"],
  [
    "the same for one lab part",
    { data: [["login", "Lab 2A submitted", "Lab 2A extension"], ROW], merged: [1, 1, 1, 2] },
    "1.2",
  ],
  ["a struck digit", { data: [HEADER, [...ROW, 2]], edit: markingDigit("<strike/>") }, "2|1"],
  ["a footnote", { data: [HEADER, [...ROW, 2]], edit: markingDigit('<vertAlign val="superscript"/>') }, "2|1"],
  ["a bold digit", { data: [HEADER, [...ROW, 2]], edit: markingDigit("<b/>") }, "1.5"],
  ["a unit in the title", { data: [["CS 425 extensions, in hours"], HEADER, [...ROW, 12]] }, "withheld"],
  ["a zone in the title", { data: [["All times in JST"], HEADER, ["ann", "2026-12-08 03:00"]] }, "withheld"],
  ["its own time in the title", { data: [["Exported at 10:00 JST"], HEADER, ["ann", "2026-12-08 03:00"]] }, "1.35"],
  ["a whole day in a zone", { data: [HEADER, ["ann", "2026-12-10 02:00", number(46_365, 'yyyy-mm-dd "EST"')]] }, "1.5"],
  [
    "another request that was denied",
    {
      data: [
        [...HEADER, "Regrade"],
        [...ROW, 2, "denied"],
      ],
    },
    "1.5",
  ],
  ["a unit without a header", { data: [HEADER, [...ROW, 12, "hours"]] }, "withheld"],
  ["a struck extension", { data: [HEADER, [...ROW, 2]], edit: striking("C2") }, "withheld"],
  ["a zone in the format", { data: [HEADER, ["ann", number(46_363.9, 'yyyy-mm-dd hh:mm "PST"')]] }, "1.35"],
  ["a fraction of the last second", { data: [HEADER, ["ann", number(46_363.999997, "yyyy-mm-dd hh:mm")]] }, "1.5"],
  ["an uncomputed formula", { data: [HEADER, [...ROW, { t: "n", v: 0, f: "1+1" }]], edit: uncomputed }, "=1+1"],
  ["another lab's name", { data: [HEADER, [...ROW, 2]], name: "Lab 2B" }, "isn't being graded"],
  ["another lab's heading", { data: [["", "Lab 2A", "Lab 2B"], HEADER, [...ROW, 2]] }, "isn't being graded"],
  [
    "one extension for two labs",
    {
      data: [
        ["login", "submitted", "extension (1A)", "extension (2A)"],
        [...ROW, 2],
      ],
      merged: [1, 2, 1, 3],
    },
    "1.5",
  ],
])("a roster with %s", async (_, sheet, result) => {
  expect(await resultOf("roster.xlsx", sheet)).toContain(result);
});

const ADDED = [
  ["student", "add", "reason"],
  ["ann", -1, "Style"],
];

test.each<[string, Sheet]>([
  ["is struck through", { data: ADDED, edit: striking("B2") }],
  ["would count twice", { data: [...ADDED, ["ann", null, "Comments"]], merged: [1, 1, 2, 1] }],
  ["seems to sum up", { data: [...ADDED, ["ann", -1, "Total"]] }],
  ["seems to sum up", { data: [ADDED[0], ["ann", -1, "Total"], ADDED[1]] }],
  [
    "seems to cancel",
    {
      data: [
        [...ADDED[0], "Regrade status"],
        ["ann", 1, "Regrade", "denied"],
      ],
    },
  ],
  [
    "seems to cancel",
    {
      data: [
        ["student", "total", "reason", "Regrade status"],
        ["ann", 3, "Asked", "denied"],
      ],
    },
  ],
  ["has no header", { data: [ADDED[0], [...ADDED[1], "bob", -2]] }],
  ["isn't being graded", { data: ADDED, name: "Lab 3A" }],
])("an adjustment stops the command if it %s", async (words, sheet) => {
  expect(await resultOf("out/adjustments.xlsx", sheet)).toContain(words);
});

test.each([
  ["submitted,submitted (2A report)", "other work"],
  ["team,team (2A peer review)", "other work"],
  ["extension (not 2A)", "other work"],
  ["extension (days requested),extension (days granted)", "remove one"],
  ["submitted (Pacific)", "ambiguous"],
])("the columns %s stop the command", async (header, words) => {
  await expect(
    courseWith({ ...ANN, "roster.csv": `login,${header}\nann,${header.includes(",") ? "1,2" : "1"}` }).grade(LATE),
  ).rejects.toThrow(words);
});

test("a partner's login isn't the student's own", async () => {
  const roster = "name,login (partner),submitted\nAnn A,bob,2026-12-09 10:00\nBob B,ann,";
  const { grade, imported } = courseWith({ ...BOTH, "roster.csv": roster });
  await grade(LATE);
  expect(imported()).toMatch(/ann,1\.2\n.*bob,1\.5/);
});

test("a time of day in the next column checks the date", async () => {
  const { grade } = courseWith({ ...ANN, "roster.csv": "login,submitted,time\nann,2026-12-07 00:00,21:00" });
  expect((await grade({ ...LATE, due: "2026-12-07 17:00" })).exitCode).toBe(2);
});

test("the report quotes a late student's remarks, whatever their headers", async () => {
  const { at, grade, warnings } = courseWith(BOTH);
  const data = [
    ["login", "submitted", "Major", "Nachteilsausgleich", "Waived", "Hobby"],
    [{ t: "s", v: "ann", c: [{ a: "TA", t: "was ill" }] }, "2026-12-09 10:00", "Physics", "48 Stunden", "yes"],
    ["bob", "2026-12-06 10:00", "Law", "", "no", "chess"],
  ];
  writeFileSync(at("roster.xlsx"), new Uint8Array(build([{ name: "Sheet", data, options: {} }])));
  expect((await grade({ ...LATE, roster: at("roster.xlsx") })).exitCode).toBe(0);
  expect(warnings()).toMatch(/48 Stunden.*yes.*Waived.*was ill/);
  expect(warnings()).not.toMatch(/Physics|chess/);
});

test("a denied appeal leaves a deduction in place", async () => {
  const data = [
    [...ADDED[0], "Appeal status"],
    [...ADDED[1], "denied"],
  ];
  expect(await resultOf("out/adjustments.xlsx", { data })).toBe("0.5");
});
