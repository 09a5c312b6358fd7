/**
 * Microbenchmarks for `npm run bench -- --json`: booting, scaling, random numbers, the checker and the timeline page.
 */
import { readFileSync } from "node:fs";
import { Session } from "node:inspector/promises";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { findScenario } from "../../tester/course/registry";
import type { Scenario } from "../../tester/course/scenario";
import type { LoadedProgram } from "../../tester/engine/runtime/realm";
import type { Inspected } from "../../tester/engine/trace/inspected";
import { runReportOf } from "../../tester/explain/wording/failure";
import { readHistory } from "../../tester/history/read/history";
import { plainTexts } from "../../tester/history/read/key-value";
import { check } from "../../tester/laws/linearizability/check";
import { keyValue, keyValueHints } from "../../tester/laws/linearizability/key-value";
import { hasChromium, launchChromium } from "../../tester/report/chromium";
import { readPageParts } from "../../tester/report/page-parts";
import { renderRunPage } from "../../tester/report/timeline/run-page";
import type { RunOutcome } from "../../tester/run/outcome";
import { runOnce } from "../../tester/run/run-once";
import { spreadOf, startTimer, timeRuns } from "./timer";

function workload(body: Scenario["body"]): Scenario {
  return { ...findScenario("2b", "basic-agreement")!, servers: 3, shows: [], body };
}

const idle = (seconds: number): Scenario => workload(({ cluster }) => cluster.sleep(seconds * 1_000));

const commands = (count: number): Scenario =>
  workload(async ({ demands }) => {
    for (let i = 0; i < count; i++) await demands.agree("bench");
  });

/** The workloads. `least` is each one's smallest size. */
const WORKS = [
  {
    name: "idle cluster",
    unit: "virtual second",
    least: 6,
    story: idle,
    unitsOf: ({ stats }: RunOutcome) => stats.virtualUs / 1e6,
  },
  { name: "commands", unit: "message", least: 10, story: commands, unitsOf: ({ stats }: RunOutcome) => stats.rpcs * 2 },
];

/**
 * Runs each workload at increasing sizes. `growth` is the ratio of the cost per unit at consecutive sizes, so 1 means
 * linear.
 */
async function linearityOf(program: LoadedProgram, bootMs: number, multiples: readonly number[]): Promise<object[]> {
  const figures: object[] = [];
  for (const { name, unit, least, story, unitsOf } of WORKS) {
    const steps = [];
    for (const times of multiples) {
      const runs = await timeRuns(program, story(least * times), 5);
      const passed = runs.filter(({ verdict }) => verdict === "pass").length;
      const perUnitUs = spreadOf(runs, (run) => (Math.max(0, run.cpuMs - bootMs) * 1_000) / unitsOf(run));
      steps.push({ times, amount: least * times, passed, cpuMs: spreadOf(runs, ({ cpuMs }) => cpuMs), perUnitUs });
    }
    const medians = steps.map(({ perUnitUs }) => perUnitUs.median);
    figures.push({ name, unit, steps, growth: medians.slice(1).map((us, i) => us / medians[i]) });
  }
  return figures;
}

/** Matches the functions that generate random numbers and their keys, in the host and in a realm. */
const DRAWING = /^(drawBlock|keyOf|entropy)\d*$/;

/**
 * Profiles a test's runs. Returns the ratio of their total time to the time that isn't spent generating random numbers.
 */
export async function drawingRatio(program: LoadedProgram, test: Scenario): Promise<number> {
  const session = new Session();
  session.connect();
  await session.post("Profiler.enable");
  await session.post("Profiler.start");
  await timeRuns(program, test, 4);
  const { nodes } = (await session.post("Profiler.stop")).profile;
  session.disconnect();
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const hitsBelow = (id: number, leftOut?: RegExp): number => {
    const { callFrame, hitCount = 0, children = [] } = byId.get(id)!;
    if (leftOut?.test(callFrame.functionName)) return 0;
    return children.reduce((sum, child) => sum + hitsBelow(child, leftOut), hitCount);
  };
  return hitsBelow(nodes[0].id) / hitsBelow(nodes[0].id, DRAWING);
}

/** Times the checker alone on one of Porcupine's histories. */
function judgingOf(history: string): object {
  const file = join(kitRoot(), "tester/history/read/samples", `${history}.txt`);
  const { operations } = readHistory(readFileSync(file, "utf8"));
  const plain = plainTexts(operations as Parameters<typeof plainTexts>[0])!;
  const judge = () => check(keyValue, plain, undefined, keyValueHints).kind;
  const wallMs = spreadOf(Array.from({ length: 15 }), () => {
    const elapsedMs = startTimer();
    judge();
    return elapsedMs();
  });
  return { history, operations: plain.length, verdict: judge(), targetMs: 5, wallMs };
}

/** Returns the longest time between two frames, in ms, while the page scrolls through the whole run. */
const SCROLL = `(async () => {
  const frame = document.getElementById("frame");
  const next = () => new Promise((resolve) => requestAnimationFrame(resolve));
  let [last, longest] = [await next(), 0];
  for (let i = 0; i < 120; i++) {
    frame.scrollTop = (frame.scrollHeight * i) / 120;
    const now = await next();
    [last, longest] = [now, Math.max(longest, now - last)];
  }
  return longest;
})()`;

/** Measures the timeline page of an idle cluster. Returns no results if Chromium isn't installed. */
async function pageFigures(program: LoadedProgram, seconds: number): Promise<object[]> {
  if (!hasChromium) return [];
  const states: Inspected[] = [];
  const { outcome, trace } = await runOnce(program, idle(seconds), 1, "", { states });
  const html = renderRunPage(
    { runReport: runReportOf(outcome), trace: trace.jsonl(), states },
    "",
    readPageParts("timeline-page"),
  )!;
  const browser = await launchChromium();
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 860 }, bypassCSP: true });
    const openedMs = await page.evaluate<number>("performance.now()");
    await page.setContent(html);
    const mark = await page.waitForFunction(`performance.getEntriesByName("first picture")[0]?.startTime`);
    return [
      { figure: `size of ${trace.events.length} events, MB`, value: Buffer.byteLength(html) / 1e6, target: 5 },
      { figure: "first picture, ms", value: Number(await mark.jsonValue()) - openedMs, target: 2_000 },
      { figure: "longest frame while scrolling, ms", value: await page.evaluate(SCROLL), target: 100 },
    ];
  } finally {
    await browser.close();
  }
}

/**
 * @param multiples the sizes to run, as multiples of each workload's smallest size
 * @param pageSeconds the length of the timeline's run; 365 s produce about 50,000 events
 */
export async function partsOf(raft: LoadedProgram, multiples = [1, 10, 100], pageSeconds = 365): Promise<object> {
  const onlyBoots = workload(() => Promise.resolve());
  const boots = await timeRuns(raft, onlyBoots, 50);
  const bootCpuMs = spreadOf(boots, ({ cpuMs }) => cpuMs);
  const linearity = await linearityOf(raft, bootCpuMs.median, multiples);
  const judging = ["c10-ok", "c10-bad"].map(judgingOf);
  return { bootCpuMs, linearity, judging, page: await pageFigures(raft, pageSeconds) };
}
