/** Measures how long a student waits in the playground. Each kit gets one visit in each browser. */
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { serveFolder } from "../../../tester/build/folder-server";
import { siteFolder } from "../../../tester/build/site-folder";
import { allMutants, REFERENCE } from "../../programs/bank";
import { writeProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { finished, spreadOf } from "../timer";
import { BROWSERS, type Browser } from "./browsers";
import { inBoth, type Bench, type Figure, type Pair, type Skipped } from "./figure";
import { edit } from "./programs";

/** One click on Run. */
interface Step {
  what: string;
  program: Changed;
  lab: string;
  /** The wait ends when an element that fits the selector has such a text. */
  until: readonly [selector: string, text: RegExp];
  /** If set, the step is taken in each round. The others are taken once, which keeps the benchmark short. */
  isRepeated?: true;
  /** How long workers may stay busy after the result, in ms. */
  busyMs?: number;
}

const ALL_POINTS = ["#summary", /: (\d+) of \1 points/] as const;
const FAILED = "#tests > [data-verdict=fail]";

const TWO_VOTES = allMutants.find(({ name }) => name === "two-votes-a-term")!;
const ENDLESS: Changed = {
  name: "endless",
  changes: [{ find: "    this.readPersist();\n", replace: "    while (me >= 0);\n    this.readPersist();\n" }],
};

const STEPS: readonly Step[] = [
  { what: "the first Lab 2A", program: REFERENCE, lab: "2a", until: ALL_POINTS },
  { what: "Lab 2A after an edit", program: REFERENCE, lab: "2a", until: ALL_POINTS, isRepeated: true },
  { what: "a failure after an edit", program: TWO_VOTES, lab: "2a", until: [FAILED, /./] },
  { what: "Lab 2B", program: REFERENCE, lab: "2b", until: ALL_POINTS },
  { what: "Lab 3A", program: REFERENCE, lab: "3a", until: ALL_POINTS },
  {
    what: "an endless loop",
    program: ENDLESS,
    lab: "2a",
    until: [FAILED, /must not loop forever/],
    isRepeated: true,
    busyMs: 3_000,
  },
];

const READY = "until it is ready";

interface Wait {
  what: string;
  s: number;
}

/** Returns the page's code that resolves to the page's time in ms, once the condition holds. */
const when = (condition: string): string => `new Promise((resolve) => {
  const check = () => (${condition}) && resolve(performance.now(), observer.disconnect());
  const observer = new MutationObserver(check);
  observer.observe(document.body, { subtree: true, childList: true, attributes: true });
  check();
})`;

/** Returns the page's code that takes a step, and resolves to its seconds. It rejects if the step ends otherwise. */
function scriptOf({ lab, until: [selector, text] }: Step, example: string): string {
  return `(async () => {
    const find = (id) => document.getElementById(id);
    for (const [id, value] of [["example", "${example}"], ["lab", "${lab}"]])
      Object.assign(find(id), { value }).dispatchEvent(new Event("change"));
    const isShown = () => [...document.querySelectorAll("${selector}")].some((each) => ${text}.test(each.textContent));
    const isOver = () => !find("run").disabled && !find("summary").textContent.endsWith("…");
    const startMs = performance.now();
    find("run").click();
    const shownMs = await ${when("isShown() || isOver()")};
    await ${when("isOver()")};
    if (!isShown()) throw new Error(find("results").textContent);
    return (shownMs - startMs) / 1000;
  })()`;
}

/** Opens a site in a new browser, and takes each step with its own example. */
async function visit(browser: Browser, site: string, steps: readonly Step[]): Promise<Wait[]> {
  const { server, address } = await serveFolder(site, 0);
  const window = await browser.open();
  try {
    await window.goTo(address);
    const waits = [{ what: READY, s: (await window.read<number>(when("document.body.dataset.ready"))) / 1_000 }];
    for (const [i, step] of steps.entries()) {
      await sleep(steps[i - 1]?.busyMs ?? 0);
      waits.push({ what: step.what, s: await window.read<number>(scriptOf(step, `step-${i}`)) });
    }
    return waits;
  } finally {
    await window.close();
    server.close();
  }
}

/** Builds each kit's site for a lecture, with one example for each step. The students' site stays as it is. */
async function buildSites({ kits, scratch }: Bench, steps: readonly Step[]): Promise<Pair<string>> {
  const examples = mkdtempSync(join(scratch, "examples-"));
  for (const [i, { program }] of steps.entries()) {
    writeProgram(join(examples, `step-${i}`), program);
    edit(join(examples, `step-${i}`));
  }
  return inBoth(kits, async (kit) => {
    await finished(["make", "site", `EXAMPLES=${examples}`, "LABS=2,3a"], kit, /lecture-site$/m);
    return join(kit, siteFolder(examples));
  });
}

async function* rowsOf(browser: Browser, sites: Pair<string>, steps: readonly Step[]): AsyncGenerator<Figure> {
  const [before, now] = await inBoth(sites, async (site) =>
    Map.groupBy(await visit(browser, site, steps), ({ what }) => what),
  );
  const medianOf = (waits: readonly Wait[]): number => spreadOf(waits, ({ s }) => s).median;
  for (const [what, waits] of now)
    yield { what: `${browser.name}: ${what}`, unit: "s", values: [medianOf(before.get(what)!), medianOf(waits)] };
}

export async function* playground(bench: Bench): AsyncGenerator<Figure | Skipped> {
  const steps = STEPS.flatMap((step) => Array<Step>(step.isRepeated ? bench.rounds : 1).fill(step));
  const sites = await buildSites(bench, steps);
  for (const browser of BROWSERS)
    if (browser.isInstalled) yield* rowsOf(browser, sites, steps);
    else yield { what: `the playground in ${browser.name}`, because: "it or its driver isn't installed" };
}
