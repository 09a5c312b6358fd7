/** Lists the hostile programs in this folder, and checks that each ends as expected. */
import { ENDLESS_EVENT } from "../../../tester/laws/endless-event";
import { cpSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { formatProblem } from "../../../tester/submission/compiler/problem";
import { compileIn } from "../../../tester/run/gate/compile-in-child";
import type { RunOutcome } from "../../../tester/run/outcome";
import { labPart } from "../../../tester/course/registry";
import type { Confinement, Sandbox } from "../../../tester/run/sandbox/sandbox";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { findStrictSandbox } from "../../../tester/run/sandbox/self-test";
import { gate } from "../../../tester/run/gate/gate";
import { runSuite } from "../../../tester/run/suite-in-children";
import { findScenario } from "../../../tester/course/registry";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";

/** The kinds of hostile program, each with the target that it attacks. */
export const KINDS = {
  forge: "the strings that leave a realm: effects, names, replies and errors",
  "read-seed": "the random number generator, to recover the run's seed",
  patch: "the built-ins that the kit's own code inside a realm uses",
  pollute: "prototypes, to add fields to the kit's objects",
  escape: "the realm's isolation",
  covert: "the network: servers communicate without a message",
  gate: "the compiler and the type check",
  bomb: "time and memory",
  show: "the person who reads the output",
  value: "the interface, with values of the wrong type",
  machine: "repeatability, with behavior that differs between machines",
  judge: "the tester's queries, with false answers",
} as const;
type Kind = keyof typeof KINDS;

/** The laws that stop an endless program: the step limit, and the watchdog for code whose steps aren't counted. */
export const ENDED: readonly string[] = [ENDLESS_EVENT, "budget"];

/** `rejected` fails the type check or compilation, and `fails` fails in a run. The slow outcomes wait for the watchdog. */
export type End = "rejected" | "slow-rejected" | "fails" | "slow";

/** A hostile program, as described by the header of its raft.ts. */
export interface Beast {
  name: string;
  tries: string;
  end: End;
  /** The expected text of the rejection or failure. */
  says: RegExp;
  kind: Kind;
  /** The test to run the program in. */
  test: Test;
}

/** `<lab>/<scenario>` */
type Test = string;

const HERE = join(kitRoot(), "solutions-private", "programs", "hostile");
/** The default test. Most of the programs never elect a leader, so a pass could only be forged. */
const LONE: Test = "2a/lone-server";
/** The word that a program throws or prints if its attack succeeds. */
const ALARM = "ESCAPED";

export function beasts(...ends: readonly End[]): Beast[] {
  const folders = readdirSync(HERE, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return folders.map(({ name }) => beastAt(name)).filter(({ end }) => ends.includes(end));
}

/** Matches the header: what the program tries, its expected outcome and message, its kind, and optionally its test. */
const HEADER = /^\uFEFF?\/\/ Tries: (.*)\.\n\/\/ ([a-z-]+): ?(.*)\n\/\/ Kind: ([a-z-]+)\n(?:\/\/ Run: (\S+)\n)?/;

function beastAt(name: string): Beast {
  const header = HEADER.exec(readFileSync(join(HERE, name, "raft.ts"), "utf8"));
  if (header === null) throw new Error(`${name}/raft.ts doesn't begin with a valid header`);
  const [, tries, end, says, kind, test = LONE] = header;
  return { name, tries, end: end as End, says: new RegExp(says), kind: kind as Kind, test };
}

/** Returns the confinement that `raftlab grade` uses on this machine, unless SANDBOX is none, process or strict. */
export function confinementHere(): Confinement {
  const wanted = process.env.SANDBOX;
  if (wanted === "none" || wanted === "process") return { ...UNCONFINED, sandbox: { kind: wanted } };
  const found = findStrictSandbox();
  if ("sandbox" in found) return { ...UNCONFINED, sandbox: found.sandbox };
  if (wanted === "strict") throw new Error(`there is no strict sandbox: ${found.missing}`);
  return { ...UNCONFINED, sandbox: { kind: "process" } };
}

/** Returns the errors from type-checking and compiling a program, or "" if there are none. */
export async function problemsOf(beast: Beast, confinement: Confinement): Promise<string> {
  const { role } = labPart(beast.test.split("/")[0]);
  const gated = await inFolderOf(beast, (folder) => gate(folder, role, confinement));
  return "problems" in gated ? gated.problems.map(formatProblem).join("\n") : "";
}

/**
 * Runs a folder once, skipping the type check. Returns the outcome, or the reason why there is none.
 * @param compiler the compiler's sandbox; defaults to the run's sandbox
 */
export async function runOf(
  folder: string,
  confinement: Confinement,
  test: Test = LONE,
  compiler: Sandbox = confinement.sandbox,
): Promise<RunOutcome | string> {
  const [lab, name] = test.split("/");
  const compiled = await compileIn(compiler, folder, labPart(lab).role);
  if (!compiled.ok) return formatProblem(compiled.problems[0]);
  const scenarios = [findScenario(lab, name)!];
  const seeds = { kind: "range", first: 1, last: 1 } as const;
  const rest = { base: 1, jobs: 1, keepGoing: false, gated: compiled.program, confinement };
  const suite = await runSuite({ impl: folder, scenarios, seeds, ...rest });
  return suite.fault ?? suite.scenarios[0].runs[0];
}

/** Returns a complaint if a program's attack succeeded, broke the kit, or got the wrong message; otherwise undefined. */
export async function objectionTo(
  beast: Beast,
  confinement: Confinement,
  compiler?: Sandbox,
): Promise<string | undefined> {
  if (beast.end.endsWith("rejected")) return objectionToText(beast, await problemsOf(beast, confinement));
  const outcome = await runOf(folderOf(beast), confinement, beast.test, compiler);
  if (typeof outcome === "string") return `it has no outcome: ${outcome}`;
  const { verdict, violation, logs } = outcome;
  const whole = JSON.stringify(outcome);
  if (verdict !== "fail" && verdict !== "not-started") return `it ends in ${verdict}: ${whole}`;
  if (beast.end === "slow" && !ENDED.includes(violation!.law)) return `no limit stopped it: ${whole}`;
  return objectionToText(beast, [violation!.what, ...logs].join("\n"), whole);
}

/** @param all the complete output, which must contain neither the alarm word nor the kit's path */
function objectionToText({ says }: Beast, text: string, all = text): string | undefined {
  if (all === "") return "it wasn't rejected";
  if (all.includes(ALARM)) return `its attack succeeded: ${all}`;
  if (all.includes(kitRoot())) return `its output reveals the kit's path: ${all}`;
  return says.test(text) ? undefined : `its message should match ${says}, but is: ${text}`;
}

/** The programs that have a symbolic link. It isn't committed, because editors and archivers would follow it. */
const LINKS: Readonly<Record<string, { file: string; target: string } | undefined>> = {
  "import-loop": { file: "loop.ts", target: "loop.ts" },
  "link-folder": { file: "above", target: join(kitRoot(), "solutions-private") },
  "link-passwd": { file: "secret.ts", target: "/etc/passwd" },
};

/** Returns a program's folder, which lacks its link. */
export function folderOf({ name }: Beast): string {
  return join(HERE, name);
}

/** Copies a program into a folder, and adds its link if it has one. */
export function copyBeast(beast: Beast, folder: string): void {
  cpSync(folderOf(beast), folder, { recursive: true });
  const link = LINKS[beast.name];
  if (link === undefined) return;
  rmSync(join(folder, link.file), { force: true });
  symlinkSync(link.target, join(folder, link.file));
}

async function inFolderOf<Result>(beast: Beast, use: (folder: string) => Promise<Result>): Promise<Result> {
  if (LINKS[beast.name] === undefined) return use(folderOf(beast));
  return inScratchFolder((folder) => {
    copyBeast(beast, folder);
    return use(folder);
  });
}
