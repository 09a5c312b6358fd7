/**
 * Compiles a submission, in TypeScript or in another language, under the limits and the sandbox that untrusted code
 * needs.
 */
import { existsSync } from "node:fs";
import { NESTED_TOO_DEEPLY, type Compiled, type Role } from "../../submission/compiler/compile";
import { kitRoot } from "../../base/kit-root";
import { withVerifiedFiles, checksumToArg } from "../../submission/compiler/checksum";
import { compile, interfaceOf } from "./compile";
import { folderAt, GateStep, type StepResult, type StepOptions } from "./gate-step";
import { languageOfFiles } from "../../submission/languages";
import { filesIn } from "../../submission/sources";
import { compileCommand } from "../sandbox/child-command";
import type { Sandbox } from "../sandbox/sandbox";
import { verifiedAnswer, verifyChecksum } from "./checksum";
import { roleInterface } from "../../course/roles";
import type { RoleInterface } from "../../engine/runtime/entries";
import { SandboxedToolRunner } from "./tool-runner";
import { currentCourse } from "../../course/course";

/** Matches the error from esbuild when it crashes on code that is nested too deeply. */
const STACK_OVERFLOW = /stack overflow|stack exceeds|service (was stopped|is no longer running)/i;

/**
 * Compiles the submission in `dir`. Without a sandbox, this happens in the current process. Otherwise it uses a child
 * process that can be killed, since a few lines of code can keep a compiler busy for minutes.
 *
 * @throws KitFault if the compiler itself fails
 */
export async function compileIn(
  sandbox: Sandbox,
  dir: string,
  role: Role,
  options: StepOptions = {},
): Promise<Compiled> {
  verifyChecksum(dir, options.checksum);
  const built = await buildInOtherLanguage(sandbox, dir, roleInterface(role), options);
  if (built !== undefined) return built;
  if (sandbox.kind === "none" || !existsSync(dir))
    return verifiedAnswer(await withVerifiedFiles(dir, options.checksum, () => compile(dir, role, options.protocol)));
  const demanded = JSON.stringify(interfaceOf(options.protocol));
  const commandFor = (task: string) =>
    compileCommand(kitRoot(), [task, demanded, checksumToArg(options.checksum)], folderAt(dir));
  const task = JSON.stringify(roleInterface(role));
  return compiledOf(await new GateStep<Compiled>("The compilation", commandFor, task, sandbox, options).result);
}

/** Returns undefined for a TypeScript submission. */
export async function buildInOtherLanguage(
  sandbox: Sandbox,
  dir: string,
  role: RoleInterface,
  options: StepOptions,
): Promise<Compiled | undefined> {
  const files = verifiedAnswer(await withVerifiedFiles(dir, options.checksum, () => filesIn(dir)));
  const language = languageOfFiles(files);
  const order = {
    role,
    protocol: interfaceOf(options.protocol),
    environment: options.environment,
    isInstrumented: options.isInstrumented,
    holdsToSkeleton: currentCourse().holdsToSkeleton,
    listsUnchecked: currentCourse().listsUnchecked,
  };
  return language?.build(files, order, new SandboxedToolRunner(`${language.name}'s build`, sandbox, options));
}

function compiledOf(result: StepResult<Compiled>): Compiled {
  if ("answer" in result) return result.answer;
  return { ok: false, problems: ["excess" in result ? result.excess : { text: breakdownOf(result.breakdown) }] };
}

function breakdownOf(how: string): string {
  if (STACK_OVERFLOW.test(how)) return NESTED_TOO_DEEPLY;
  return "The compiler crashed on this code.";
}
