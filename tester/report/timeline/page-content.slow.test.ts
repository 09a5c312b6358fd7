import { inflateRawSync } from "node:zlib";
import type { Diagnosis } from "../../explain/diagnosis";
import { RULES } from "../../explain/raft/rule";
import { FAILED, VIOLATION } from "../../run/result.fixture";
import { fileNameOf } from "../../cli/failure-files";
import { runReportOf } from "../../explain/wording/failure";
import { HUNT_FILE } from "../../engine/runtime/entries";
import { FORGETFUL, inspectLines } from "../../explain/replay/lines.fixture";
import { line } from "../../base/text/shown";
import { raftWith } from "../../engine/runtime/lone-server.fixture";
import { asSubstitute } from "../../submission/substitute-file";
import { TraceBuilder } from "../../explain/raft/trace-builder.fixture";
import { RunAnimation } from "../cluster-view/run-animation";
import { AllFields } from "./all-fields";
import { renderTimelinePage } from "./html";
import { unpackTimeline } from "./packing";
import { buildTimelineReport } from "./page-content";
import { toPlayerSteps } from "./steps";
import { longRun } from "./long-run.fixture";

const { events } = longRun(500, 3);
const outcome = {
  ...FAILED,
  violation: { ...VIOLATION, n: events.length - 1, what: '</script><b>&"' },
  stats: { ...FAILED.stats, servers: 3 },
};

const runReport = runReportOf(outcome);

const DIAGNOSIS: Diagnosis = {
  broken: [
    { rule: "one-vote-a-term", ...RULES["one-vote-a-term"], servers: [1], n: 450, atUs: 1, what: "S1 votes twice" },
  ],
  waiting: [],
  hidden: [],
  readAgain: "labs/2a/README.md",
};

test("with a diagnosis, the page leads with the cause and its rule, and the report keeps the rest", () => {
  const { data, headline, rule, report } = buildTimelineReport({
    runReport: runReportOf(outcome, DIAGNOSIS),
    events,
    impl: "starter",
  });
  expect(data.steps.filter(({ kind }) => kind !== "event").map(({ n, kind }) => [n, kind])).toEqual([
    [450, "cause"],
    [events.length - 1, "violation"],
  ]);
  expect(headline).toBe(`${DIAGNOSIS.broken[0].what}.`);
  expect(rule!.text).toMatch(/^A server must /);
  expect(report).toMatch(/Broken first: [^]*What led to this/);
});

test("without a diagnosis, the story still has the last election", () => {
  const { data } = buildTimelineReport({ runReport, events, impl: "starter" });
  expect(data.steps.map(({ text }) => text).join()).toMatch(/S1 .*term 1/);
  expect(data.steps.at(-1)!.kind).toBe("violation");
});

test("the page embeds the whole run and escapes its text", () => {
  const report = buildTimelineReport({ runReport, events, impl: "starter" });
  const page = renderTimelinePage(report, { script: "run();", style: "p{}" });
  expect(page.match(/<\/script>/g)).toHaveLength(2);
  expect(page).not.toContain('<b>&"');
  expect(page).toContain("default-src 'none'");
  const [, base64] = /id="data">([^<]*)</.exec(page)!;
  expect(unpackTimeline(inflateRawSync(Buffer.from(base64, "base64")).toString())).toEqual(report.data);
});

test("the page names the test and holds the whole file, but no code of a bug hunt", async () => {
  const [own, hunt] = [await inspectLines(FORGETFUL), await inspectLines(FORGETFUL, { [HUNT_FILE]: "" })].map(
    (result) => buildTimelineReport({ ...result, runReport: result.runReport!, impl: "starter" }),
  );
  expect(renderTimelinePage(own, { script: "", style: "" })).toContain("labs/2a/scenarios/initial-election.ts");
  expect(own.data.listings!.files["raft.ts"].join("\n")).toContain(FORGETFUL);
  expect(hunt.data.listings).toBeUndefined();
  expect([own, hunt].map(({ data }) => JSON.stringify(data).includes("Raft.ticks"))).toEqual([true, false]);
});

test("the page has no field of a substitute Raft", async () => {
  const result = await inspectLines(FORGETFUL, { "raft.ts": asSubstitute(raftWith(FORGETFUL)) });
  const report = buildTimelineReport({ ...result, runReport: result.runReport!, impl: "starter" });
  expect(JSON.stringify(report)).not.toContain("ticks");
});

test("the page has the values that an event's lines read, and the server's fields after it", async () => {
  const result = await inspectLines(FORGETFUL);
  const { data } = buildTimelineReport({ ...result, runReport: result.runReport!, impl: "starter" });
  const { values, valuesOfEvents } = data.listings!;
  expect(values[valuesOfEvents.at(-1)!]).toContain("this.ticks = 3");
  const fields = new AllFields(data.events, data.states);
  expect(fields.at(result.runReport!.run.violation!.servers[0], data.events.length - 1).get("ticks")).toBe("3");
  expect(fields.at(0, 0).size).toBe(0);
});

test("only the end of a run is kept if it is too long for a page", () => {
  const { data } = buildTimelineReport({ runReport, events, impl: "starter" }, 100);
  expect(data.events).toHaveLength(100);
  expect(data.events[0].n).toBe(data.omitted);
  expect(toPlayerSteps(data).every(({ place }) => place >= 0 && place < 100)).toBe(true);
});

test("long tokens get short, distinct file names", () => {
  const [a, b] = ["1", "2"].map((seed) => fileNameOf(`2a/x/1+${"m0-1.17,".repeat(40)}${seed}`));
  expect(a.length).toBeLessThan(140);
  expect(a).not.toBe(b);
  expect(fileNameOf("2a/x/7")).toBe("2a-x-7");
});

test("without a proof, the page leads with an observation", () => {
  const facts = [{ kind: "no-candidate", text: "No server ever asked for a vote." }];
  const report = buildTimelineReport({
    runReport: runReportOf(outcome, { ...DIAGNOSIS, broken: [], facts }),
    events,
    impl: "starter",
  });
  expect(report.headline).toBe(facts[0].text);
  expect(report.notes).toContain(outcome.violation!.what);
});

test("the page of a stuck run leads with who waits for whom", () => {
  const stuck = [line`S2 has sent S1 nothing.`, line`It waits at raft.ts:141.`];
  const report = buildTimelineReport({ runReport, events, codeContext: { stuck }, impl: "starter" });
  expect([report.headline, report.notes[0]]).toEqual(stuck);
});

test("the server's saved log is shown only if the cause involves persistence", () => {
  const n = events.findIndex((event) => event.kind === "save" && event.server === 2) + 1;
  const disksFor = (rule: keyof typeof RULES) => {
    const broken = [{ rule, ...RULES[rule], servers: [2], n, atUs: 1, what: "S2 replies" }];
    const { data } = buildTimelineReport({
      runReport: runReportOf(outcome, { ...DIAGNOSIS, broken }),
      events,
      impl: "starter",
    });
    return data.steps.flatMap(({ disk }) => disk ?? []);
  };
  expect(disksFor("saved-before-answered")).toEqual([{ server: 2, first: 1, terms: [1] }]);
  expect(disksFor("one-vote-a-term")).toEqual([]);
});

test("a server that crashes in the middle of an event shows the state that it had reached", () => {
  const builder = new TraceBuilder();
  builder.fire(0);
  builder.send(0, 1, "Raft.requestVote", { term: 4, candidateId: 0 });
  const sent = builder.events.length - 1;
  builder.record({ kind: "crash", server: 0, incarnation: 1, kept: 1, cut: 2 });
  const fields = JSON.stringify({ currentTerm: 4, all: [["Raft.currentTerm", "4"]] });
  const states = [{ n: sent + 1, server: 0, fields }];
  const passed = runReportOf({ ...outcome, verdict: "pass", violation: undefined });
  const { data } = buildTimelineReport({ runReport: passed, events: builder.events, states, impl: "starter" });
  expect(RunAnimation.of(data.events, data.states).states.at(sent)[0]).toMatchObject({
    isUp: true,
    term: { value: 4 },
  });
  const all = new AllFields(data.events, data.states);
  expect([sent, sent + 1].map((place) => [...all.at(0, place).values()])).toEqual([["4"], []]);
});
