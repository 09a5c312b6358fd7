/**
 * `npm run tools -- stories`: plays each story alone on buggy programs, and reports what it catches and what it costs.
 */
import { medianOf } from "../../../../tester/base/median";
import { EXIT } from "../../../../tester/run/outcome";
import { isStallStory } from "../../../../tester/engine/trace/edit";
import { STORIES } from "../../../../tester/extra-runs/audits/stories/library";
import { loadProgram } from "../../../../tester/submission/load";
import { say } from "../../commands";
import { chooseEntries, mapEntries, programOf, type Entry, type PlanToolOptions, type RunTest } from "./graded-runs";
import { buggyEntries } from "./margins";
import { tryStory } from "./story-trial";

/** A grade plays each audit about this often, since later lab parts repeat it. */
const DRAWS = 2;

interface Row {
  /** The stories that fail the program, and the CPU times of each story's passing audits. */
  catchers: Set<string>;
  timesMs: Map<string, number[]>;
  /** Whether a test fails it without any story. Only a program that a story catches is tested so. */
  failsPlainly: boolean;
}

async function rowOf(entry: Entry, run: RunTest): Promise<Row> {
  const row: Row = { catchers: new Set(), timesMs: new Map(), failsPlainly: false };
  for (const lab of new Set(entry.tests.map((test) => test.lab))) {
    const program = loadProgram(await programOf(entry, lab));
    for (const story of STORIES.filter(({ name }) => !isStallStory(name))) {
      const { failure, timesMs } = await tryStory(program, lab, story, DRAWS);
      if (failure !== undefined) row.catchers.add(story.name);
      row.timesMs.set(story.name, [...(row.timesMs.get(story.name) ?? []), ...timesMs]);
    }
  }
  for (const test of row.catchers.size > 0 ? entry.tests : [])
    row.failsPlainly ||= (await run(test, "1", false)).isFailed;
  say(`${entry.name}: ${[...row.catchers].join(" ") || "no story"}${row.failsPlainly ? ", and a test" : ""}`);
  return row;
}

export async function measureStories(names: string[], { labs }: PlanToolOptions): Promise<number> {
  // The stories play in this process, one at a time.
  const rows = await mapEntries(chooseEntries(buggyEntries(), names, labs), 1, rowOf);
  const line = (name: string, ...cells: (string | number)[]): string =>
    name.padEnd(18) + cells.map((cell) => String(cell).padStart(15)).join("");
  say("", line("story", "median ms", "catches", "no other story", "nor any test"));
  for (const { name } of STORIES) {
    const timesMs = rows.flatMap((row) => row.timesMs.get(name) ?? []);
    const caught = rows.filter(({ catchers }) => catchers.has(name));
    const own = caught.filter(({ catchers }) => catchers.size === 1);
    const counts = [caught, own, own.filter(({ failsPlainly }) => !failsPlainly)].map(({ length }) => length);
    if (timesMs.length + caught.length > 0) say(line(name, Math.round(medianOf(timesMs) ?? 0), ...counts));
  }
  return EXIT.pass;
}
