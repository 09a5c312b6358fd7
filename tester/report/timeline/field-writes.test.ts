import type { Inspected } from "../../engine/trace/inspected";
import { inspectLines } from "../../explain/replay/lines.fixture";
import { renderTimelinePage } from "./html";
import { buildTimelineReport } from "./page-content";
import type { TimelineData } from "./timeline-data";
import { listWrites } from "./write-history";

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
  const rows = listWrites(data, run.states[0].server, "vote", run.events.at(-1)!.n);
  expect(rows.map(({ line }) => data.writes!.lines[line!].line)).toEqual([17, 15, 14]);
});

test("a failure's page says so if its code wasn't recorded", () => {
  const pageWith = (code: typeof result.code | undefined): string =>
    renderTimelinePage(buildTimelineReport({ ...result, code, runReport: result.runReport!, impl: "starter" }), {
      script: "",
      style: "",
    });
  expect([undefined, result.code].map((code) => pageWith(code).includes("was not recorded"))).toEqual([true, false]);
});
