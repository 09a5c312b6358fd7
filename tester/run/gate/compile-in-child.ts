/**
 * Compiles a submission, in TypeScript or in another language, under the limits and the sandbox that untrusted code
 * needs.
 */
import { existsSync } from "node:fs";
import { NESTED_TOO_DEEPLY, type Compiled, type Role } from "../../submission/compiler/compile";
import { kitRoot } from "../../base/kit-root";
import { withVerifiedFiles, checksumToArg } from "../../submission/compiler/checksum";
import { withEnvironment } from "../../submission/compiler/node-code";
import { compile, interfaceOf } from "./compile";
import { resolveFolder, GateStage, type StageResult, type StageOptions } from "./gate-stage";
import { languageOfFiles } from "../../submission/languages";
import { readSubmissionFiles } from "../../submission/sources";
import { compileCommand } from "../sandbox/child-command";
import type { Sandbox } from "../sandbox/sandbox";
import { unwrapVerified, verifyChecksum } from "./checksum";
import { roleInterface } from "../../course/roles";
import type { RoleInterface } from "../../engine/runtime/entries";
import { SandboxedToolRunner } from "./tool-runner";

/** Matches the error from esbuild when it crashes on code that is nested too deeply. */
const STACK_OVERFLOW = /stack overflow|stack exceeds|service (was stopped|is no longer running)/i;

/**
 * Compiles the submission in `dir`. Without a sandbox, this happens in the current process. Otherwise it uses a child
 * process that can be killed, since a few lines of code can keep a compiler busy for minutes.
 *
 * @throws KitError if the compiler itself fails
 */
export async function compileIn(
  sandbox: Sandbox,
  dir: string,
  role: Role,
  options: StageOptions = {},
): Promise<Compiled> {
  verifyChecksum(dir, options.checksum);
  const built = await buildInOtherLanguage(sandbox, dir, roleInterface(role), options);
  if (built !== undefined) return built;
  const compiled = await compileTypeScript(sandbox, dir, role, options);
  const { environment } = options;
  return compiled.ok && environment
    ? { ...compiled, program: withEnvironment(compiled.program, environment) }
    : compiled;
}

async function compileTypeScript(sandbox: Sandbox, dir: string, role: Role, options: StageOptions): Promise<Compiled> {
  if (sandbox.kind === "none" || !existsSync(dir))
    return unwrapVerified(await withVerifiedFiles(dir, options.checksum, () => compile(dir, role, options.protocol)));
  const requiredInterface = JSON.stringify(interfaceOf(options.protocol));
  const commandFor = (task: string) =>
    compileCommand(kitRoot(), [task, requiredInterface, checksumToArg(options.checksum)], resolveFolder(dir));
  const task = JSON.stringify(roleInterface(role));
  return toCompiled(await new GateStage<Compiled>("The compilation", commandFor, task, sandbox, options).result);
}

/** Returns undefined for a TypeScript submission. */
export async function buildInOtherLanguage(
  sandbox: Sandbox,
  dir: string,
  role: RoleInterface,
  options: StageOptions,
): Promise<Compiled | undefined> {
  const files = unwrapVerified(await withVerifiedFiles(dir, options.checksum, () => readSubmissionFiles(dir)));
  const language = languageOfFiles(files);
  const buildOrder = {
    role,
    protocol: interfaceOf(options.protocol),
    environment: options.environment,
    isInstrumented: options.isInstrumented,
  };
  return language?.build(files, buildOrder, new SandboxedToolRunner(`${language.name}'s build`, sandbox, options));
}

function toCompiled(result: StageResult<Compiled>): Compiled {
  if ("answer" in result) return result.answer;
  return { ok: false, problems: ["excess" in result ? result.excess : { text: describeCrash(result.breakdown) }] };
}

function describeCrash(how: string): string {
  if (STACK_OVERFLOW.test(how)) return NESTED_TOO_DEEPLY;
  return "The compiler crashed on this code.";
}
