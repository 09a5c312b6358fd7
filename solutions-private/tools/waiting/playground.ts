/** Measures how long a student waits in the playground. Each round is one visit, in a new browser. */
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { serveFolder } from "../../../tester/build/folder-server";
import { siteFolder } from "../../../tester/build/site-folder";
import { allMutants, REFERENCE } from "../../programs/bank";
import { writeProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { finished } from "../timer";
import { BROWSERS, type Browser } from "./browsers";
import { inBoth, mediansOf, type Bench, type Figure, type Pair, type Skipped } from "./figure";
import { edit } from "./programs";

/** One click on Run. */
interface Step {
  what: string;
  program: Changed;
  lab: string;
  /** The wait ends when an element that fits the selector has such a text. */
  until: readonly [selector: string, text: RegExp];
  /** A long step is measured only in the first round. */
  isLong?: true;
}

const ALL_POINTS = ["#summary", /: (\d+) of \1 points/] as const;
const FAILED = "#tests > [data-verdict=fail]";

const TWO_VOTES = allMutants.find(({ name }) => name === "two-votes-a-term")!;
const ENDLESS: Changed = {
  name: "endless",
  changes: [{ find: "    this.readPersist();\n", replace: "    while (me >= 0);\n    this.readPersist();\n" }],
};

/** The endless loop comes last, since a worker may still be in it after the verdict. */
const STEPS: readonly Step[] = [
  { what: "the first Lab 2A", program: REFERENCE, lab: "2a", until: ALL_POINTS },
  { what: "Lab 2A after an edit", program: REFERENCE, lab: "2a", until: ALL_POINTS },
  { what: "a failure after an edit", program: TWO_VOTES, lab: "2a", until: [FAILED, /./] },
  { what: "Lab 2B", program: REFERENCE, lab: "2b", until: ALL_POINTS, isLong: true },
  { what: "Lab 3A", program: REFERENCE, lab: "3a", until: ALL_POINTS, isLong: true },
  { what: "an endless loop", program: ENDLESS, lab: "2a", until: [FAILED, /must not loop forever/] },
];

const READY = "until it is ready";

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

/** Returns the seconds of each wait, by its name. */
async function visit(browser: Browser, site: string, steps = STEPS): Promise<Map<string, number>> {
  const { server, address } = await serveFolder(site, 0);
  const window = await browser.open();
  try {
    await window.goTo(address);
    const waits = new Map([[READY, (await window.read<number>(when("document.body.dataset.ready"))) / 1_000]]);
    for (const step of steps) waits.set(step.what, await window.read(scriptOf(step, `step-${STEPS.indexOf(step)}`)));
    return waits;
  } finally {
    await window.close();
    server.close();
  }
}

/** Builds each kit's site for a lecture, with one example for each step. The students' site stays as it is. */
async function buildSites({ kits, scratch }: Bench): Promise<Pair<string>> {
  const examples = mkdtempSync(join(scratch, "examples-"));
  for (const [i, { program }] of STEPS.entries()) {
    writeProgram(join(examples, `step-${i}`), program);
    edit(join(examples, `step-${i}`));
  }
  return inBoth(kits, async (kit) => {
    await finished(["make", "site", `EXAMPLES=${examples}`, "LABS=2,3a"], kit, /lecture-site$/m);
    return join(kit, siteFolder(examples));
  });
}

async function* rowsOf(browser: Browser, sites: Pair<string>, count: number): AsyncGenerator<Figure> {
  const rounds: Pair<Map<string, number>>[] = [];
  while (rounds.length < count) {
    const steps = STEPS.filter(({ isLong }) => !isLong || rounds.length === 0);
    rounds.push(await inBoth(sites, (site) => visit(browser, site, steps)));
  }
  for (const what of rounds[0][0].keys()) {
    const measured = rounds.filter(([waits]) => waits.has(what));
    yield { what: `${browser.name}: ${what}`, unit: "s", values: mediansOf(measured, (waits) => waits.get(what)!) };
  }
}

export async function* playground(bench: Bench): AsyncGenerator<Figure | Skipped> {
  const sites = await buildSites(bench);
  for (const browser of BROWSERS)
    if (browser.isInstalled) yield* rowsOf(browser, sites, bench.rounds);
    else yield { what: `the playground in ${browser.name}`, because: "it or its driver isn't installed" };
}
