import { KitError } from "../../base/fault";
import type { Program } from "../../engine/runtime/program";
import type { Role } from "../../submission/compiler/compile";
import { languageOf } from "../../submission/languages";
import { compileIn } from "../gate/compile-in-child";
import { defaultConfinement } from "../sandbox/sandbox";
import type { Runnable } from "./inspector";
import type { SuiteJob } from "./options";

/**
 * Builds a program that isn't in TypeScript again, with instrumentation that reports the lines it runs. Returns
 * undefined if that fails or is canceled, or its files have changed.
 */
export async function buildInstrumented(
  program: Program,
  role: Role,
  job: Pick<SuiteJob, "impl" | "protocol" | "signal" | "environment" | "confinement" | "newRunner">,
): Promise<Runnable | undefined> {
  const { impl, protocol, signal, environment, confinement = defaultConfinement(), newRunner } = job;
  if (languageOf(program) === undefined || signal?.aborted) return undefined;
  const compiled = await compileIn(confinement.sandbox, impl, role, {
    protocol,
    signal,
    environment,
    isInstrumented: true,
  }).catch((error: unknown) => {
    if (error instanceof KitError && signal?.aborted) return undefined;
    throw error;
  });
  if (!compiled?.ok || compiled.program.hash !== program.hash) return undefined;
  return { program: compiled.program, runner: newRunner(compiled.program, confinement) };
}
