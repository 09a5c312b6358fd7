import { NASTY, obeyed } from "../base/text/nasty.fixture";
import type { RanEvent, RanLine } from "./branches/lines-that-ran";
import { pickLines } from "./branches/pick-lines";
import { ranLines } from "./ran-lines";
import { columnsOf } from "./terminal/fitted";
import { paintFor } from "./terminal/paint";

function lineOf(line: number, text: string, more: Partial<RanLine> = {}): RanLine {
  return { file: "raft.ts", line, text, within: { line: 90, name: "requestVote" }, share: 0.1, ...more };
}

function eventOf(lines: RanLine[], more: Partial<RanEvent> = {}): RanEvent {
  const finding = { words: "a server votes once", what: "S1 votes twice" };
  return { n: 9, atUs: 412_000, server: 1, name: "S1", trigger: "deliver", finding, lines, ...more };
}

const rows = (events: RanEvent[], maxLines = 17, width = 80): string[] =>
  ranLines(events, { maxLines, width, impl: "starter", paint: paintFor(false) });

const HELPER = { file: "log.ts", within: { line: 6, name: "last" }, share: 1 };

const VOTE = [
  lineOf(99, "    if (args.term < this.term) return no;", { outcome: "false" }),
  lineOf(100, "    if (!this.votedFor) {", { outcome: "true", rare: true }),
  lineOf(101, "      this.votedFor = args.id;"),
  lineOf(102, "      this.persist();"),
  lineOf(103, '      console.log("voted for", args.id, "in the term", args.term);'),
  lineOf(7, "    return this.entries.length;", HELPER),
];

test("prints each function's lines with their outcomes and joins short adjacent lines", () => {
  const boot = eventOf([lineOf(20, "this.read();", { within: { line: 19, name: "constructor" } })], {
    trigger: "boot",
  });
  expect(rows([eventOf(VOTE), boot])).toEqual([
    "  This code ran on S1 at 0.412 s, in starter/raft.ts (excerpt; * = rare):",
    "  -  99 false  if (args.term < this.term) return no;  (in requestVote)",
    "    100 true*  if (!this.votedFor) {",
    "    101-102     this.votedFor = args.id; this.persist();",
    '    103         console.log("voted for", args.id, "in the term", args.term);',
    "  and in starter/log.ts:",
    "  -   7        return this.entries.length;  (in last)",
    "  This code ran on S1 as it booted at 0.412 s, in starter/raft.ts (excerpt):",
    "  -  20        this.read();  (in constructor)",
  ]);
});

test("rare conditions and lines relevant to the finding take priority over logging and helpers", () => {
  const picked = (maxLines: number) =>
    rows([eventOf(VOTE)], maxLines)
      .join("\n")
      .match(/(?<=^[- ]+)\d\S*/gm);
  expect([picked(2), picked(4)]).toEqual([["100"], ["99", "100", "101-102"]]);
});

test.each([4, 5, 8])("in %i rows, a long line is shown in full or not at all", (maxLines) => {
  const lines = [1, 2, 3, 4].map((line) => lineOf(line, `if (${"term > 0 && ".repeat(12)}isLast)`));
  expect(rows([eventOf(lines)], maxLines).join("\n")).toMatch(/^[^…]+isLast[^…]+$/);
});

test("a second turn repeats a line only if its outcome differs", () => {
  const again = eventOf([VOTE[0], { ...VOTE[1], outcome: "false" }]);
  expect(pickLines([eventOf(VOTE), again], () => true)[1].lines).toEqual([again.lines[1]]);
});

test("in Go it names the functions", () => {
  const head = lineOf(90, "func (rf *Raft) persist() {", { file: "raft/raft.go", part: "head" });
  expect(rows([eventOf([head])])).toEqual([
    "  These functions ran on S1 at 0.412 s, in starter/raft/raft.go (excerpt):",
    "  - 90  func (rf *Raft) persist() {",
  ]);
});

test.each([40, 80, 120])("any code fits within the row limit and %i columns", (width) => {
  const texts = [...NASTY, "任期".repeat(60), "x".repeat(500), "a && b ".repeat(40)];
  const lines = texts.map((text, i) => lineOf(995 + i, text, i % 3 === 0 ? { outcome: "both", rare: true } : {}));
  for (const maxLines of [0, 1, 2, 7, 17, 60]) {
    const printed = rows([eventOf(lines)], maxLines, width);
    expect(printed.length).toBeLessThanOrEqual(maxLines);
    expect(printed.filter((row) => columnsOf(row) > width)).toEqual([]);
    expect(printed.flatMap((row) => obeyed(row))).toEqual([]);
  }
});
