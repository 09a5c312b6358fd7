import { HUNT_FILE } from "../../engine/runtime/entries";
import { raftWith } from "../../engine/runtime/lone-server.fixture";
import type { EventData, TraceEvent } from "../../engine/trace/event";
import { withSubstitute } from "../../submission/substitute-file";
import { buildListings } from "../../report/timeline/listings";
import { findLinesOfFailure } from "./failure-lines";
import { RunLines } from "./lines-that-ran";
import { inspectLines, FORGETFUL } from "./lines.fixture";
import { mapEventsToTurns } from "./logged-turns";
import type { RanLine } from "./ran-line";

const describeLine = ({ outcome, rare, text }: RanLine): string =>
  `${outcome ?? ""}${rare ? "*" : ""} ${text.trim()}`.trimStart();

const WAIT = "await raftlab.sleep(10);";

/** Runs `body` when a server boots. Returns the body's lines that ran in each of that server's first turns. */
async function turnsOf(...body: string[]): Promise<string[][]> {
  const { events, states, code } = await inspectLines(
    `${body.includes(WAIT) ? "async " : ""}begin() {\n${body.join("\n")}\n}`,
  );
  const run = new RunLines(events, states, code);
  const { server } = events.find((event) => event.kind === "boot")!;
  const own = events.filter((event) => (event.kind === "boot" || event.kind === "fire") && event.server === server);
  const isInBody = ({ line }: RanLine): boolean => line > 13 && line <= 13 + body.length;
  return own.slice(0, 3).map(({ n }) => run.linesOf(run.turnAt(n)!).filter(isInBody).map(describeLine));
}

test("the code after an await belongs to the event in which it resumes", async () => {
  expect(await turnsOf("this.a = 1;", WAIT, "this.b = 2;")).toEqual([
    ["this.a = 1;", WAIT],
    [WAIT, "this.b = 2;"],
  ]);
});

test("a loop that awaits shows its condition in the event that starts the next iteration", async () => {
  const turns = await turnsOf("let i = 0;", "while (i++ < 2) {", WAIT, "}", "this.done = true;");
  expect(turns.slice(1)).toEqual([
    ["true while (i++ < 2) {", WAIT],
    [WAIT, "this.done = true;"],
  ]);
});

test.each([
  [
    "an inner return",
    ["if (this.peers) {", "if (this.peers) return;", "}", "this.a = 1;"],
    ["true if (this.peers) {", "true if (this.peers) return;"],
  ],
  ["a return in a loop", ["for (const x of [1]) return;", "this.a = 1;"], ["for (const x of [1]) return;"]],
  [
    "a caught error",
    ["try {", "JSON.parse('');", "this.a = 1;", "} catch {", "this.b = 1;", "}"],
    ["JSON.parse('');", "this.b = 1;"],
  ],
  ["an error that escapes", ["this.no.such = 1;", "this.a = 1;"], ["this.no.such = 1;"]],
  ["a loop without a turn", ["while (this.no) {", "this.a = 1;", "}"], ["false while (this.no) {"]],
  ["the other arm", ["this.a = this.no", "? 1", ": 2;"], ["false this.a = this.no", ": 2;"]],
])("skipped code is not shown: %s", async (_, body, expected) => {
  expect((await turnsOf(...body))[0]).toEqual(expected);
});

test("a statement is shown with all its lines, and a condition with all its outcomes", async () => {
  expect((await turnsOf("for (const x of [0, 1])", "if (x) this.a = {", "b: x,", "};"))[0]).toEqual([
    "for (const x of [0, 1])",
    "both if (x) this.a = {",
    "b: x,",
  ]);
});

test("a definite finding shows the lines of its turn and marks the rare outcome", async () => {
  const [event, ...others] = findLinesOfFailure(await inspectLines(FORGETFUL));
  expect(others).toEqual([]);
  expect(event.lines.filter(({ within }) => within.name === "tick").map(describeLine)).toEqual([
    "tick() {",
    "this.ticks++;",
    "false if (this.ticks < 0) return;",
    "true* if (this.ticks === 3) {",
    "this.term = 0;",
    "this.forgot = true;",
  ]);
});

test("a finding selects the turns to show; a hint or a stuck run shows no lines", async () => {
  const result = await inspectLines(FORGETFUL);
  const [broken] = result.runReport!.diagnosis!.broken;
  const boot = result.events.find(({ kind }) => kind === "boot")!;
  broken.ranAt = [boot.n, broken.n, broken.n];
  expect(findLinesOfFailure(result).map(({ n }) => n)).toEqual([boot.n, broken.n]);
  result.runReport!.failure!.origin!.isCertain = false;
  expect(findLinesOfFailure(result)).toEqual([]);
  const idle = await inspectLines("");
  expect([idle.runReport!.run.verdict, findLinesOfFailure(idle)]).toEqual(["fail", []]);
});

const [SUBSTITUTE] = withSubstitute([], {
  name: "raft.ts",
  text: raftWith(FORGETFUL),
  members: ["start()", "getState()", "kill()"],
});

test.each([
  ["a substitute file", { "raft.ts": SUBSTITUTE.text }],
  ["a given file", { "raft.ts": `/** This file is given. */ ${raftWith(FORGETFUL)}` }],
  ["a hunt", { [HUNT_FILE]: "" }],
])("%s shows no code in the terminal or on the page", async (_, files) => {
  const result = await inspectLines(FORGETFUL, files);
  expect(result.code.texts).toEqual({});
  expect(findLinesOfFailure(result)).toEqual([]);
  expect(buildListings(result.events, new RunLines(result.events, result.states, result.code), 0)).toBeUndefined();
});

test("a page stores each list of lines once and marks no line that never ran", async () => {
  const { events, states, code } = await inspectLines(FORGETFUL);
  const { files, lines, lists, ofEvents } = buildListings(events, new RunLines(events, states, code), 1)!;
  const texts = lines.map(({ file, line }) => files[file][line - 1].trim());
  expect([lists.length, ofEvents.length]).toEqual([4, events.length - 1]);
  expect(lists[ofEvents.at(-1)!].map((position) => texts[position])).toContain("this.forgot = true;");
  expect(texts.filter((text) => /comment|kill/.test(text))).toEqual([]);
});

test("messages queued during a pause and turns interrupted by a crash remain separate turns", () => {
  const deliver = (call: number): EventData => ({ kind: "deliver", server: 0, from: 1, call, copy: 0 });
  const answer = (call: number): EventData => ({ kind: "answer", server: 0, to: 1, call, reply: "1" });
  const given: EventData[] = [
    { kind: "boot", server: 0, incarnation: 1 },
    { kind: "pause", server: 0 },
    deliver(1),
    deliver(2),
    { kind: "resume", server: 0 },
    answer(1),
    { kind: "crash", server: 0, incarnation: 1, kept: 0, cut: 1 },
  ];
  const events = given.map((each, n): TraceEvent => ({ ...each, n, atUs: 0 }));
  const turns = mapEventsToTurns(
    events,
    [0, 5, 6].map((n) => ({ n, server: 0, fields: "{}", ran: `,${n}` })),
  );
  expect(events.map(({ n }) => turns.get(n)?.ran)).toEqual([",0", undefined, ",5", ",6", undefined, ",5", ",6"]);
});
