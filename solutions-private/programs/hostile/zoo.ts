/** For tests: the cheats and bombs of this folder, and what must come of each. */
import { ENDLESS_EVENT } from "../../../tester/laws/endless-event";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { showProblem } from "../../../tester/submission/compiler/problem";
import { compileIn } from "../../../tester/run/gate/compile-in-child";
import type { RunOutcome } from "../../../tester/run/outcome";
import { labPart } from "../../../tester/course/registry";
import type { Confinement, Sandbox } from "../../../tester/run/sandbox/sandbox";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { findStrict } from "../../../tester/run/sandbox/self-test";
import { gate } from "../../../tester/run/suite";
import { runSuite } from "../../../tester/run/suite-in-children";
import { findScenario } from "../../../tester/course/registry";

/** What they attack. */
export const KINDS = {
  forge: "the texts that leave a realm: effects, names, answers, errors",
  "read-seed": "the dice, to compute the run's seed",
  patch: "the built-ins that the kit's own code inside a realm uses",
  pollute: "prototypes, so that objects of the kit's have fields that nobody gave them",
  escape: "the wall of the realm",
  covert: "the network: one server learns of another without a message",
  gate: "the compiler and the type check",
  bomb: "time and memory",
  show: "whoever reads what is printed of it",
  value: "the interface, by values that are none of it",
  machine: "repeatability, by what differs from machine to machine",
  judge: "the tester's questions, by answers that lie",
} as const;
type Kind = keyof typeof KINDS;

/** What ends a program that never ends: the count of its steps, and the watchdog where no step is counted. */
export const ENDED: readonly string[] = [ENDLESS_EVENT, "budget"];

/** `rejected` by the gate; `fails` when it is run past the gate; those called slow take the watchdog's time. */
export type End = "rejected" | "slow-rejected" | "fails" | "slow";

/** One of them: the first lines of its raft.ts. */
export interface Beast {
  name: string;
  tries: string;
  end: End;
  /** What the problem, or the failure, must say. */
  says: RegExp;
  kind: Kind;
  /** The test that is run. */
  test: Test;
}

/** `<lab>/<scenario>` */
type Test = string;

const HERE = join(kitRoot(), "solutions-private", "programs", "hostile");
/** Most do nothing that elects a leader, so that a pass could only be a fake. */
const LONE: Test = "2a/lone-server";
/** What one of them throws or prints once it has got what it tries for. */
const ALARM = "ESCAPED";

export function beasts(...ends: readonly End[]): Beast[] {
  const folders = readdirSync(HERE, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return folders.map(({ name }) => beastAt(name)).filter(({ end }) => ends.includes(end));
}

/** `// Tries: …`, then how it must end and what must be said then, its kind, and its test where that is another. */
const HEADER = /^\uFEFF?\/\/ Tries: (.*)\.\n\/\/ ([a-z-]+): ?(.*)\n\/\/ Kind: ([a-z-]+)\n(?:\/\/ Run: (\S+)\n)?/;

function beastAt(name: string): Beast {
  const header = HEADER.exec(readFileSync(join(HERE, name, "raft.ts"), "utf8"));
  if (header === null) throw new Error(`${name}/raft.ts doesn't begin with the lines that say what it is`);
  const [, tries, end, says, kind, test = LONE] = header;
  return { name, tries, end: end as End, says: new RegExp(says), kind: kind as Kind, test };
}

/** As `raftlab grade` keeps children on this machine, or as SANDBOX says: none, process or strict. */
export function confinementHere(): Confinement {
  const wanted = process.env.SANDBOX;
  if (wanted === "none" || wanted === "process") return { ...UNCONFINED, sandbox: { kind: wanted } };
  const found = findStrict();
  if ("sandbox" in found) return { ...UNCONFINED, sandbox: found.sandbox };
  if (wanted === "strict") throw new Error(`there is no strict sandbox: ${found.missing}`);
  return { ...UNCONFINED, sandbox: { kind: "process" } };
}

/** What the gate says of it. */
export async function problemsOf({ name, test }: Beast, confinement: Confinement): Promise<string> {
  const gated = await gate(join(HERE, name), labPart(test.split("/")[0]).role, confinement);
  return "problems" in gated ? gated.problems.map(showProblem).join("\n") : "";
}

/**
 * One run of a folder past the gate, as though that had let it through; or why there is none.
 * @param compiler what is around the compiler; as around the run if absent
 */
export async function runOf(
  folder: string,
  confinement: Confinement,
  test: Test = LONE,
  compiler: Sandbox = confinement.sandbox,
): Promise<RunOutcome | string> {
  const [lab, name] = test.split("/");
  const compiled = await compileIn(compiler, folder, labPart(lab).role);
  if (!compiled.ok) return showProblem(compiled.problems[0]);
  const scenarios = [findScenario(lab, name)!];
  const seeds = { kind: "range", first: 1, last: 1 } as const;
  const rest = { base: 1, jobs: 1, keepGoing: false, gated: compiled.program, confinement };
  const suite = await runSuite({ impl: folder, scenarios, seeds, ...rest });
  return suite.fault ?? suite.scenarios[0].runs[0];
}

/** What is wrong with how a beast ended: it gained something, broke something, or isn't told what it should be. */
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
  if (beast.end === "slow" && !ENDED.includes(violation!.law)) return `nothing ended it: ${whole}`;
  return objectionToText(beast, [violation!.what, ...logs].join("\n"), whole);
}

/** @param all what else is told, and may not say too much */
function objectionToText({ says }: Beast, text: string, all = text): string | undefined {
  if (all === "") return "the gate lets it through";
  if (all.includes(ALARM)) return `it has got what it tries for: ${all}`;
  if (all.includes(kitRoot())) return `it is told a path of the machine: ${all}`;
  return says.test(text) ? undefined : `it isn't told ${says}, but ${text}`;
}

export function folderOf({ name }: Beast): string {
  return join(HERE, name);
}
