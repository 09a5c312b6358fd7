import type { Inspected } from "../../engine/trace/inspected";
import { splitIntoSpans } from "../../engine/trace/turns";
import { inspectLines } from "../../explain/replay/lines.fixture";
import { AllFields } from "./all-fields";
import { renderTimelinePage } from "./html";
import { buildTimelineReport } from "./page-content";
import type { TimelineData } from "./timeline-data";
import { checkLists } from "./write-history.fixture";
import { WriteHistory } from "./write-history";

const MEMBERS = `begin() {
  this.next = [0, 0];
  this.ticks = 0;
  if (this.me === 0) setInterval(() => this.tick(), 100);
}
tick() {
  this.ticks++;
  this.mood = this.ticks === 3 ? "cross" : "calm";
  for (const peer of [0, 1]) this.next[peer] = peer + 5;
  this.same = 1;
  if (this.ticks < 5) return;
  for (let i = 0; i < 40; i++) {
    if (i === 30) {
      this.rare = i;
    }
    this.busy = i;
  }
  throw new Error("enough");
}
getState() {
  return { term: 0, isLeader: false };
}`;

let result: Awaited<ReturnType<typeof inspectLines>>;
let ticks: number[];
beforeAll(async () => {
  result = await inspectLines(MEMBERS);
  ticks = result.events.flatMap((each) => (each.kind === "fire" && each.server === 0 ? each.n : []));
});

function pageData(change = (state: Inspected) => state, eventsMax?: number): TimelineData {
  const drawn = { ...result, states: result.states.map(change), runReport: result.runReport!, impl: "starter" };
  return buildTimelineReport(drawn, eventsMax).data;
}

function listWrites(data: TimelineData, node: number, name: string, n: number) {
  const end = splitIntoSpans(data.events).find(({ last }) => last >= n - data.omitted)!.last;
  return new WriteHistory(data, new AllFields(data.events, data.states)).list(node, `Raft.${name}`, end);
}

/** Returns S0's rows: the ticks of each, its value, and what it read. */
function rowsOf(name: string, tick = 5, data = pageData()): string[] {
  return listWrites(data, 0, name, ticks[tick - 1]).map(({ ns, line, value, reads }) =>
    [ns.map((n) => ticks.indexOf(n) + 1).join(), line === undefined ? "gap" : value, reads].filter(Boolean).join(" | "),
  );
}

const isFromTick = ({ server, n }: Inspected, tick: number): boolean => server === 0 && n >= ticks[tick - 1];
const codeOf = ({ stepCode }: TimelineData) => stepCode.at(-1)!.flatMap(({ sections }) => sections);

test("a field's writes go up to the event, newest first, with their values and reads", () => {
  expect(rowsOf("ticks", 2)).toEqual(["2 | 2", "1 | 1", "0 | 0"]);
  expect(rowsOf("mood", 3)[0]).toBe('3 | "cross" | this.ticks = 3');
});

test("repeats are folded, also between the writes of other elements", () => {
  expect(rowsOf("same", 3)).toEqual(["1,2,3 | 1"]);
  expect(rowsOf("next", 2)).toEqual(["1,2 | 6 | peer = 1", "1,2 | 5 | peer = 0", "0"]);
});

test("the passes that a busy probe skipped are a gap", () => {
  expect(rowsOf("busy").slice(0, 3)).toEqual(["5 | 39 | i = 39", "5 | gap", "5 | 15"]);
});

test("a line shows no values of an earlier pass, but its write keeps them", () => {
  const lines = codeOf(pageData()).flatMap((section) => section.lines);
  const shown = (text: string) => lines.find((line) => line.text.includes(text));
  expect(shown("this.rare")).toMatchObject({ values: "", note: "ran in another pass" });
  expect(shown("this.busy")).toMatchObject({ values: "i = 39" });
  expect(rowsOf("rare")).toEqual(["5 | 30 | i = 30"]);
});

test("an abandoned recording is a gap in the writes and in a step's code", () => {
  const data = pageData((state) => (isFromTick(state, 3) ? { ...state, ran: undefined, probed: undefined } : state));
  expect(rowsOf("same", 5, data)).toEqual(["3 | gap", "1,2 | 1"]);
  expect(codeOf(data).at(-1)).toMatchObject({ isGap: true });
});

test("values that a long run dropped are a gap, and so are the events that the page omits", () => {
  const lose = ({ probed = "" }: Inspected): string => `?${[...new Set(probed.match(/^\d+/gm))].join()}\n`;
  const data = pageData((state) => (isFromTick(state, 3) ? { ...state, probed: lose(state) } : state));
  expect(rowsOf("same", 5, data)).toEqual(["3 | gap", "1,2 | 1"]);
  expect(JSON.stringify(codeOf(data))).toContain("values not recorded from here");
  expect(rowsOf("same", 5, pageData(undefined, result.events.length - ticks[3]))).toEqual(["4,5 | 1", "0 | gap"]);
});

test("a field's writes include those of the object that holds it, but not those of its neighbors", async () => {
  const run = await inspectLines(`begin() {
  this.saved = JSON.parse("{}");
  this.saved.vote = 1;
  this.saved.other = 2;
  this.saved = JSON.parse("{}");
  throw new Error("enough");
}`);
  const { data } = buildTimelineReport({ ...run, runReport: run.runReport!, impl: "starter" });
  const rows = listWrites(data, run.states[0].server, "saved.vote", run.events.at(-1)!.n);
  expect(rows.map(({ line }) => data.writes!.lines[line!].line)).toEqual([17, 15, 14]);
});

describe("a write belongs to an object", () => {
  const members = `begin() {
  class List {
    items = [];
    cut(from) { this.items.length = from; this.term = 7; }
  }
  this.log = new List();
  this.spare = new List();
  this.peer = { next: 1 };
  this.term = this.vote = this.hidden = 0;
  setTimeout(() => this.later(), 10);
}
later() {
  this.log.cut(0);
  const peer = this.peer;
  peer.next = 2;
  const reply = { term: 3 };
  reply.term = 4;
  this.hidden = 5;
  Object.assign(this, { hidden: 6 });
  ({ vote: this.vote } = { vote: 8 });
  this.timer = setTimeout(() => {}, 10);
  clearTimeout(this.timer);
  throw new Error("enough");
}`;
  let data: TimelineData;
  let linesOf: (name: string) => (string | undefined)[];
  beforeAll(async () => {
    const run = await inspectLines(members);
    ({ data } = buildTimelineReport({ ...run, runReport: run.runReport!, impl: "starter" }));
    const { server, n } = run.states.at(-1)!;
    linesOf = (name) =>
      listWrites(data, server, name, n).map(({ line, value }) => data.writes!.lines[line!]?.target ?? `only ${value}`);
  });

  test.each([
    ["inside her own class", "log", ["this.term", "this.items.length", "this.log"]],
    ["not to another of that class", "spare", ["this.spare"]],
    ["not to a name, in a class or a message", "term", ["this.term"]],
    ["through another variable, if its value shows it", "peer", ["peer.next", "this.peer"]],
    ["by destructuring", "vote", ["{ vote: this.vote }", "this.vote"]],
    ["without a line", "hidden", ["only 6", "this.hidden", "this.hidden"]],
    ["also a timer's", "timer", ["clearTimeout", "this.timer"]],
  ])("%s", (_, name, expected) => expect(linesOf(name)).toEqual(expected));

  test("each change has a row, and the newest row has the shown value, also if no write was recorded", () => {
    const unrecorded = { ...data, writes: { ...data.writes!, lists: [] } };
    const checks = [data, pageData(), unrecorded].map(checkLists);
    expect(checks.flatMap(({ faults }) => faults)).toEqual([]);
    expect(checks.map(({ changes }) => changes.some(({ hasLine }) => hasLine))).toEqual([true, true, false]);
  });
});

test("a failure's page says so if its code wasn't recorded", () => {
  const pageWith = (code: typeof result.code | undefined): string =>
    renderTimelinePage(buildTimelineReport({ ...result, code, runReport: result.runReport!, impl: "starter" }), {
      script: "",
      style: "",
    });
  expect([undefined, result.code].map((code) => pageWith(code).includes("was not recorded"))).toEqual([true, false]);
});
