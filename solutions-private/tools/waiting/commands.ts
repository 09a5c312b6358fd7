/**
 * Times each command where its users call it: through make or npx, in a handout, a course or a clone. Only `worker` is
 * missing, because it needs a Redis server.
 */
import type { TimedCommand } from "../timer";
import { courseCommands } from "./course";
import { bothSizes, installHandout, newDesk, SIZES, type, writeInputs, type Desk, type Place } from "./desk";
import { timeFigure, type Bench, type Figure, type Skipped } from "./figure";
import { liveFor, withCanvas } from "./services";

type Measure = (desk: Desk) => Promise<TimedCommand>;

/** A command on one input, or on a small one and then on one that is ten times as large. */
type Row = readonly (readonly [what: string, measure: Measure])[];

function typing(where: Place, typed: string, expected: RegExp): Measure {
  return (desk) => type(desk, { where, typed, expected });
}

/** The row is named after the first words of the command. */
function once(where: Place, typed: string, expected: RegExp): Row {
  return [[/^([a-z][\w-]*(?: |$))+/.exec(typed)![0].trim(), typing(where, typed, expected)]];
}

/** `N` in `what` stands for the size. */
function scaled(what: string, size: number, measureOf: (size: number) => Measure): Row {
  return bothSizes(size).map((each) => [what.replace("N", each.toLocaleString("en")), measureOf(each)]);
}

/** `N` in `typed` stands for the size too. */
function scaledIn(where: Place, what: string, size: number, typed: string, expected: RegExp): Row {
  return scaled(what, size, (each) => typing(where, typed.replaceAll(/\bN\b/g, String(each)), expected));
}

const WRONG = "IMPL=@/wrong";
const FAILURE = "2a/duelling-candidates/1 --impl @/wrong";
const GRADE = "grade @/class-N --labs 2a --seeds 1";

const GRADED = /(\d+) submissions graded, \1 with full points/;

const STUDENTS_ROWS: readonly Row[] = [
  once("handout", "help", /^Usage/m),
  once("handout", "make list", /^2a/m),
  [["make test-2a, a handout's first", typing("handout", "make test-2a IMPL=@/right", /100 of 100/)]],
  scaledIn("handout", "make test-2a, N seeds", 2, "make test-2a IMPL=@/right SEEDS=N", /^Lab 2A: |^Passed /m),
  [["make test-2a, failing", typing("handout", `make test-2a ${WRONG}`, /^FAILED/m)]],
  once("handout", `make replay ${WRONG}`, /^FAILED/m),
  once("handout", `make hint ${WRONG}`, /hint/i),
  once("handout", `make shrink ${WRONG}`, /^ *1\. /m),
  once("handout", "make fixed IMPL=@/right", /fixed|masked/i),
  once("handout", `export ${FAILURE} --to perfetto --out #.json`, /out\.json/),
  once("handout", `link ${FAILURE} --site http://localhost/`, /localhost\/\S*#/),
  once("handout", "make progress IMPL=@/right", /2A/i),
  once("handout", "make submit-check IMPL=@/right", /2A/i),
  once("handout", "rehearse 2a --impl @/right", /passed/i),
  [["search, for 3 s", typing("handout", "search 2a --impl @/right --minutes 0.05", /runs/)]],
  scaledIn("handout", "explore, N events", 5, "explore 2a --impl @/right --deviations 1 --within N", /schedules/),
  scaledIn("handout", "check-history, N operations", SIZES.history, "check-history @/history-N.edn", /^linearizable/im),
  scaled("live, N requests", 100, (requests) => (desk) => liveFor(desk, requests)),
];

const INSTRUCTORS_ROWS: readonly Row[] = [
  once("course", "salt", /^\S{20,}$/m),
  once("course", "site", /site/),
  once("course", "bundle gradescope #.zip", /out\.zip/),
  scaledIn("course", "dialects, N students in pairs", SIZES.roster, "dialects --roster @/roster-N.csv", /,s599,/),
  [["grade-one, Lab 2A", typing("course", "grade-one @/right --labs 2a", /100/)]],
  scaledIn("course", "grade, one seed, N students", SIZES.class, `${GRADE} --out @/grades-N`, GRADED),
  scaledIn("course", "grade, nothing new, N students", SIZES.class, "grade --out @/grades-N", GRADED),
  scaledIn("course", "merge, N students", SIZES.class, "merge @/grades-N --out #", GRADED),
  scaledIn("course", "costs, N students", SIZES.class, "costs @/grades-N", /2a/i),
  scaledIn("course", "jplag-export, N students", SIZES.class, "jplag-export @/class-N #", /jplag/i),
  scaled("download, N students", 20, (students) => (desk) => withCanvas(desk, "download", students)),
  scaled("upload, N students", 20, (students) => (desk) => withCanvas(desk, "upload", students)),
  [["mutants, one program", typing("clone", "mutants two-votes-a-term --until first --fresh", /two-votes-a-term/)]],
];

/** Compares a large input with the small one. A command that fails doesn't end the benchmark. */
async function* timeRow(row: Row, desk: Desk): AsyncGenerator<Figure | Skipped> {
  let small: TimedCommand | undefined;
  for (const [what, measure] of row)
    try {
      const timed = await measure(desk);
      yield small === undefined
        ? { what, unit: "CPU s", values: [NaN, timed.cpuS], wallS: timed.s }
        : timeFigure(what, [[small, timed]], "the row above");
      small = timed;
    } catch (error) {
      yield { what, because: (error as Error).message };
    }
}

/**
 * A course's first commands are compared with the older kit's. The others run once, in this kit only, so their
 * times include filling their caches of compiled code.
 */
export async function* commands({ kits, scratch, rounds }: Bench): AsyncGenerator<Figure | Skipped> {
  const desk = newDesk(kits[1], scratch);
  yield* courseCommands([newDesk(kits[0], scratch), desk], rounds);
  writeInputs(desk);
  await installHandout(desk);
  for (const row of [...STUDENTS_ROWS, ...INSTRUCTORS_ROWS]) yield* timeRow(row, desk);
}
