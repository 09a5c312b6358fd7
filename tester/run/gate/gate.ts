/** The gate that a submission must pass before any of its code runs: it must compile, and pass the type check. */
import { scenariosOf } from "../../course/registry";
import { baseProtocolOf } from "../../protocols/base-protocol";
import type { Program } from "../../engine/runtime/program";
import type { Role } from "../../submission/compiler/compile";
import type { NotCompiled } from "../../submission/compiler/problem";
import { languageOf } from "../../submission/languages";
import type { Problem } from "../result";
import { defaultConfinement, type Confinement } from "../sandbox/sandbox";
import { verifyChecksum } from "./checksum";
import { compileIn } from "./compile-in-child";
import { Typecheck, type TypecheckOptions } from "./typecheck";

/**
 * Picks the clearest errors: ours for forbidden imports and missing files, tsc's for syntax errors, and otherwise
 * esbuild's.
 */
export async function preferTscErrors(
  { problems, withoutEsbuilds }: NotCompiled,
  typecheck: Typecheck | undefined,
): Promise<Problem[]> {
  if (withoutEsbuilds === undefined) return problems;
  const tscProblems = (await typecheck?.problems.catch(() => [])) ?? [];
  const better = [...withoutEsbuilds, ...tscProblems];
  return better.length > 0 ? better : problems;
}

export type GateResult = { program: Program } | { problems: Problem[] };

/**
 * Compiles and type-checks a submission for a role, before any of its code runs.
 *
 * @throws KitError if the check itself fails, or the files don't match the checksum
 */
export async function gate(
  impl: string,
  role: Role,
  { sandbox }: Confinement = defaultConfinement(),
  options: TypecheckOptions = {},
): Promise<GateResult> {
  verifyChecksum(impl, options.checksum);
  const typecheck = new Typecheck(impl, role, sandbox, options);
  try {
    const compiled = await compileIn(sandbox, impl, role, options);
    const problems = compiled.ok ? await typecheck.problems : await preferTscErrors(compiled, typecheck);
    return compiled.ok && problems.length === 0 ? { program: compiled.program } : { problems };
  } finally {
    typecheck.stop();
  }
}

/** Returns why a program that builds can't be tested in a lab part, or undefined if it can be. */
export function whyUntestableInLab(program: Program, lab: string): string | undefined {
  const { protocol = "raft" } = program;
  const tests = scenariosOf(lab);
  if (baseProtocolOf(protocol) !== "raft" && tests.some(({ changesVoters }) => changesVoters))
    return `This lab part exists only for Raft, so the protocol ${protocol} gets no grade for it.`;
  return languageOf(program)?.gapIn(program, tests);
}
