/** Times an instructor's first commands in both kits: those that start a course, and those that follow an edit. */
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { BUILT } from "../../../tester/base/outputs";
import { finished, type TimedCommand } from "../timer";
import { installCourse, type, type Desk, type Typed } from "./desk";
import { inBoth, mediansOf, timeFigure, type Figure, type Pair } from "./figure";
import { SALT } from "./grading";
import { withPeakMemory } from "./memory";

const EXAMPLE_TEST = "labs/2a/scenarios/leader-away-twice.ts";

const LIST: Typed = { where: "course", typed: "list", expected: /^2a/m };
const HANDOUT: Typed = { where: "course", typed: "handout #", expected: /Students start/ };
const DOCTOR: Typed = { where: "course", typed: "doctor", expected: /can test and grade/ };
const HUNT: Typed = {
  where: "clone",
  typed: `hunt # --lab 2b --names a,b,c ${SALT.join(" ")}`,
  expected: /answer key/,
};

let edits = 0;

function editTest({ course }: Desk): void {
  appendFileSync(join(course, EXAMPLE_TEST), `export const edit${++edits} = ${edits};\n`);
}

function forgetBuilds({ course }: Desk): void {
  rmSync(join(course, BUILT), { recursive: true, force: true });
}

async function inRounds<T, R>(rounds: number, pair: Pair<T>, measure: (each: T) => Promise<R>): Promise<Pair<R>[]> {
  const all: Pair<R>[] = [];
  while (all.length < rounds) all.push(await inBoth(pair, measure));
  return all;
}

/** Times `list` after a change that makes it build the course. */
async function* listAfter(
  what: string,
  change: (desk: Desk) => void,
  desks: Pair<Desk>,
  rounds: number,
): AsyncGenerator<Figure> {
  const all = await inRounds(rounds, desks, (desk) => {
    change(desk);
    return withPeakMemory(() => type(desk, LIST));
  });
  yield timeFigure(what, all);
  yield { what: "its memory", unit: "MB", values: mediansOf(all, ({ peakMb }) => peakMb) };
}

/** Leaves an installed course on each desk. */
export async function* courseCommands(desks: Pair<Desk>, rounds: number): AsyncGenerator<Figure> {
  const paired = (command: Typed, count = rounds): Promise<Pair<TimedCommand>[]> =>
    inRounds(count, desks, (desk) => type(desk, command));
  // `npm ci` does this in a clone.
  await inBoth(desks, ({ clone }) => finished(["npm", "run", "prepare"], clone));
  yield timeFigure("init and npm install", await inRounds(rounds, desks, installCourse));
  yield* listAfter("a course's first command", forgetBuilds, desks, rounds);
  yield* listAfter("the next after an edit to a test", editTest, desks, rounds);
  yield timeFigure("a later command, list", await paired(LIST));
  const places = ["clone", "course"] as const;
  const lists = await inRounds(2 * rounds + 1, places, (where) => type(desks[1], { ...LIST, where }));
  yield timeFigure("list in a course, beside a clone", lists, "this kit's clone");
  yield timeFigure("handout", await paired(HANDOUT));
  yield timeFigure("doctor", await paired(DOCTOR));
  // An older kit takes minutes.
  yield timeFigure("hunt, the first, for 3 students", await paired(HUNT, 1));
}
