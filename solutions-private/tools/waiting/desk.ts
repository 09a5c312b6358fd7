/** The folders in which the users of one kit type commands, and the inputs for those commands. */
import { appendFileSync, chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { allMutants, REFERENCE } from "../../programs/bank";
import { writeProgram } from "../../programs/build";
import { finished, type TimedCommand } from "../timer";

export type Place = "clone" | "course" | "handout";

export type Desk = Record<Place | "scratch", string>;

/** A command, as a user types it. */
export interface Typed {
  where: Place;
  /**
   * A make command, or the words after `npx raftlab`. `@` stands for the scratch folder, and `#` for a new path in it.
   */
  typed: string;
  /** Matches the output of a command that did its work. */
  expected: RegExp;
}

/** The small size of each input. Each also exists ten times as large. */
export const SIZES = { class: 2, roster: 600, history: 1_000 };

export function bothSizes(size: number): number[] {
  return [size, 10 * size];
}

export function newDesk(clone: string, parent: string): Desk {
  const scratch = mkdtempSync(join(parent, "desk-"));
  chmodSync(scratch, 0o755);
  return { clone, scratch, course: join(scratch, "course"), handout: join(scratch, "handout") };
}

export function wordsOf({ scratch }: Desk, typed: string): string[] {
  const expand = (sign: string): string => (sign === "@" ? scratch : join(mkdtempSync(join(scratch, "out-")), "out"));
  const words = typed.split(" ").map((word) => word.replace(/[@#]/, expand));
  return words[0] === "make" ? words : ["npx", "--no-install", "raftlab", ...words];
}

/** @throws Error if the command didn't do its work */
export function type(desk: Desk, { where, typed, expected }: Typed): Promise<TimedCommand> {
  return finished(wordsOf(desk, typed), desk[where], expected);
}

/** Replaces the desk's course with a new one. Returns the time of `init` and `npm install` together. */
export async function installCourse(desk: Desk): Promise<TimedCommand> {
  rmSync(desk.course, { recursive: true, force: true });
  const init = await type(desk, { where: "clone", typed: "init @/course", expected: /^Wrote/m });
  const install = await finished(["npm", "install"], desk.course, /added/);
  return { ...install, s: init.s + install.s, cpuS: init.cpuS + install.cpuS };
}

export async function installHandout(desk: Desk): Promise<void> {
  await type(desk, { where: "course", typed: "handout @/handout", expected: /Students start/ });
  await finished(["npm", "ci"], desk.handout, /added/);
}

/** Returns a history in Jepsen's format, in which each of ten clients writes its own key and reads it again. */
function historyOf(operations: number): string {
  const lines = Array.from({ length: operations }, (_, i) => {
    const pair = i >> 1;
    const event = (kind: string, f: string, value: string): string =>
      `{:process ${pair % 10}, :type :${kind}, :f :${f}, :key "${pair % 10}", :value ${value}}\n`;
    const f = i % 2 === 0 ? "put" : "get";
    return event("invoke", f, f === "put" ? `"${pair}"` : "nil") + event("ok", f, `"${pair}"`);
  });
  return lines.join("");
}

export function writeInputs({ scratch }: Desk): void {
  writeProgram(join(scratch, "right"), REFERENCE);
  writeProgram(
    join(scratch, "wrong"),
    allMutants.find(({ name }) => name === "two-votes-a-term")!,
  );
  for (const size of bothSizes(SIZES.class))
    for (let i = 0; i < size; i++) {
      const folder = join(scratch, `class-${size}`, `s${i}`);
      writeProgram(folder, REFERENCE);
      appendFileSync(join(folder, "raft.ts"), `export const student = "${i} of ${size}";\n`);
    }
  for (const size of bothSizes(SIZES.roster)) {
    const rows = Array.from({ length: size }, (_, i) => `s${i},team${i >> 1}\n`);
    writeFileSync(join(scratch, `roster-${size}.csv`), ["login,team\n", ...rows].join(""));
  }
  for (const size of bothSizes(SIZES.history)) writeFileSync(join(scratch, `history-${size}.edn`), historyOf(size));
}
