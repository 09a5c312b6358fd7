/** Times each command where its users call it: through npx, in a course, a handout or a clone. */
import { appendFileSync, mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { allMutants, REFERENCE } from "../../programs/bank";
import { writeProgram } from "../../programs/build";
import { finished, spreadOf } from "../timer";
import { inBoth, type Bench, type Figure, type Pair } from "./figure";

/** The folders in which users of one kit type commands. */
type Desk = Record<"clone" | "course" | "handout" | "scratch", string>;

interface Row {
  what: string;
  where: keyof Desk;
  /** The words after `raftlab`. `@` stands for the scratch folder, and `#` for a new folder in it. */
  typed: string;
  /** Matches the output of a command that did its work. */
  expected: RegExp;
  before?: (desk: Desk) => void;
}

const NPX = ["npx", "--no-install", "raftlab"];
const EXAMPLE_TEST = "labs/2a/scenarios/leader-away-twice.ts";
const FAILURE = "2a/duelling-candidates/1 --impl @/wrong";
const ONE_TEST = "--labs 2a/initial-election";

let edits = 0;

function editTest({ course }: Desk): void {
  appendFileSync(join(course, EXAMPLE_TEST), `export const edit${++edits} = ${edits};\n`);
}

function row(what: string, where: keyof Desk, typed: string, expected: RegExp): Row {
  return { what, where, typed, expected };
}

/** Returns a command's rows for a small input, and for one that is ten times as large. */
function inTwoSizes(size: number, rowOf: (size: number) => Row): Row[] {
  return [size, 10 * size].map(rowOf);
}

const ROWS: readonly Row[] = [
  row("list, in a clone", "clone", "list", /^2a/m),
  row("list, in a course", "course", "list", /^2a/m),
  { ...row("list, after an edit to a test", "course", "list", /^2a/m), before: editTest },
  row("handout", "course", "handout #", /2a/i),
  row("site", "course", "site --labs 2a", /site/),
  row("bundle gradescope", "course", "bundle gradescope #.zip", /kB/),
  row("doctor", "course", "doctor", /can test and grade/),
  row("grade-one, Lab 2A", "course", "grade-one @/class-3/s0 --labs 2a", /100/),
  ...inTwoSizes(3, (n) =>
    row(
      `grade, one test, ${n} students`,
      "course",
      `grade @/class-${n} --out @/grades-${n} ${ONE_TEST} --force`,
      /graded/,
    ),
  ),
  ...inTwoSizes(3, (n) => row(`grade, only adjusting, ${n} students`, "course", `grade --out @/grades-${n}`, /graded/)),
  ...inTwoSizes(3, (n) => row(`jplag-export, ${n} students`, "course", `jplag-export @/class-${n} #`, /\S/)),
  ...inTwoSizes(600, (n) =>
    row(`dialects, ${n} students in pairs`, "course", `dialects --roster @/roster-${n}.csv`, /dialect/),
  ),
  row("hunt, 3 students", "clone", "hunt # --lab 2b --names a,b,c", /answer key/),
  ...["replay", "hint", "shrink", "fixed"].map((name) => row(name, "handout", `${name} ${FAILURE}`, /\S/)),
  row("progress", "handout", "progress", /\S/),
  row("submit-check", "handout", "submit-check 2a --impl @/wrong", /\S/),
];

function writeInputs(scratch: string): void {
  writeProgram(
    join(scratch, "wrong"),
    allMutants.find(({ name }) => name === "two-votes-a-term")!,
  );
  for (const size of [3, 30])
    for (let i = 0; i < size; i++) {
      const folder = join(scratch, `class-${size}`, `s${i}`);
      writeProgram(folder, REFERENCE);
      appendFileSync(join(folder, "raft.ts"), `export const student = ${i};\n`);
    }
  for (const size of [600, 6_000]) {
    const rows = Array.from({ length: size }, (_, i) => `s${i},team${i >> 1}\n`);
    writeFileSync(join(scratch, `roster-${size}.csv`), ["login,team\n", ...rows].join(""));
  }
}

/** Starts a course and its handout. Returns the seconds until the course is installed, and of its first command. */
async function setUp(clone: string, parent: string): Promise<{ desk: Desk; installS: number; firstS: number }> {
  const scratch = mkdtempSync(join(parent, "desk-"));
  const desk = { clone, scratch, course: join(scratch, "course"), handout: join(scratch, "handout") };
  writeInputs(scratch);
  // `npm ci` does this in a clone.
  await finished(["npm", "run", "prepare"], clone);
  const init = await finished([...NPX, "init", desk.course], clone, /^Wrote/m);
  const install = await finished(["npm", "install"], desk.course, /added/);
  const first = await finished([...NPX, "list"], desk.course, /^2a/m);
  await finished([...NPX, "handout", desk.handout], desk.course);
  await finished(["npm", "ci"], desk.handout, /added/);
  return { desk, installS: init.s + install.s, firstS: first.s };
}

async function timeRow({ where, typed, expected, before }: Row, desk: Desk): Promise<number> {
  before?.(desk);
  const fresh = join(mkdtempSync(join(desk.scratch, "out-")), "out");
  const words = typed.split(" ").map((word) => word.replace(/^[@#]/, (sign) => (sign === "@" ? desk.scratch : fresh)));
  const salt = /^(grade|dialects|hunt|bundle)$/.test(words[0]) && words[1] !== "--out" ? ["--salt", "a benchmark"] : [];
  return (await finished([...NPX, ...words, ...salt], desk[where], expected)).s;
}

/** A command that takes longer than this is timed only once. */
const REPEATED_MAX_S = 20;

export async function* commands({ kits, scratch, rounds }: Bench): AsyncGenerator<Figure> {
  const [before, now] = await inBoth(kits, (kit) => setUp(kit, scratch));
  yield { what: "init and npm install", unit: "s", values: [before.installS, now.installS] };
  yield { what: "a course's first command", unit: "s", values: [before.firstS, now.firstS] };
  for (const each of ROWS) {
    const times: Pair<number>[] = [];
    do times.push(await inBoth([before.desk, now.desk], (desk) => timeRow(each, desk)));
    while (times.length < rounds && Math.max(...times[0]) < REPEATED_MAX_S);
    const medianOf = (kit: 0 | 1): number => spreadOf(times, (pair) => pair[kit]).median;
    yield { what: each.what, unit: "s", values: [medianOf(0), medianOf(1)] };
  }
}
