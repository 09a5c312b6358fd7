/**
 * Type-checks a submission in a separate process, in parallel with the runs. Tests, `submit-check` and grading all use
 * it.
 */
import { UsageError } from "../../base/usage-error";
import { checksumToArg, filesMatching } from "../../submission/compiler/checksum";
import type { Role } from "../../submission/compiler/compile";
import { kitRoot } from "../../base/kit-root";
import type { TypecheckReply, TypecheckRequest } from "../../submission/type-check/messages";
import { interfaceOf } from "./compile";
import { resolveFolder, GateStage, type StageResult, type StageOptions } from "./gate-stage";
import type { Problem } from "../result";
import { typecheckCommand, type ChildCommand } from "../sandbox/child-command";
import type { Sandbox } from "../sandbox/sandbox";
import { roleInterface } from "../../course/roles";
import { KitError } from "../../base/fault";
import { detectLanguage } from "../../submission/sources";
import type { WarmChecker } from "./warm-checker";

export interface TypecheckOptions extends StageOptions {
  /** A checker process that stays alive between checks. */
  checker?: WarmChecker | undefined;
}

const NOTHING_FOUND: StageResult<TypecheckReply> = { answer: { diagnostics: [], contract: [], warnings: [] } };

export class Typecheck {
  private readonly result: Promise<StageResult<TypecheckReply>>;
  private stage: GateStage<TypecheckReply> | undefined;
  private isStopped = false;
  /**
   * Type errors, followed by violations of the required interface. Rejects with a KitError if the check itself fails.
   */
  readonly problems: Promise<Problem[]>;

  constructor(
    private readonly dir: string,
    private readonly role: Role,
    private readonly sandbox: Sandbox,
    private readonly options: TypecheckOptions = {},
  ) {
    // Another language's compiler checks the types itself.
    this.result = detectLanguage(dir) === undefined ? this.check() : Promise.resolve(NOTHING_FOUND);
    this.problems = this.result.then(problemsOf);
    // A canceled check's result is never awaited, so avoid an unhandled rejection.
    this.problems.catch(() => undefined);
  }

  /** Returns likely mistakes that don't prevent the code from running. Never rejects. */
  async warnings(): Promise<Problem[]> {
    const result = await this.result.catch(() => undefined);
    return result !== undefined && "answer" in result && "warnings" in result.answer ? result.answer.warnings : [];
  }

  stop(): void {
    this.isStopped = true;
    this.stage?.stop();
  }

  private async check(): Promise<StageResult<TypecheckReply>> {
    const { sandbox, options } = this;
    const role = roleInterface(this.role);
    const protocol = interfaceOf(options.protocol);
    const folder = resolveFolder(this.dir);
    // Don't use the cache when grading or in a sandbox: a cached result may date from a time when the machine was
    // broken.
    const isUsersOwnCode = sandbox.kind === "none" && options.checksum === undefined;
    const request = { role, protocol, origin: folder };
    const answer =
      options.checker && (await (isUsersOwnCode ? options.checker.check(request) : askSharedChecker(request, options)));
    if (answer !== undefined) return { answer };
    if (this.isStopped) throw new KitError("The type check was canceled.");
    const commandFor = (task: string) => buildCheckCommand(isUsersOwnCode ? "kept" : "fresh", task, folder, options);
    this.stage = new GateStage("The type check", commandFor, JSON.stringify(role), sandbox, options);
    return this.stage.result;
  }
}

/**
 * Asks a checker that a whole class shares. Only an answer without errors counts, so nothing that one submission leaves
 * behind in that process can get another one rejected.
 */
async function askSharedChecker(
  request: TypecheckRequest & { origin: string },
  { checker, checksum }: TypecheckOptions,
): Promise<TypecheckReply | undefined> {
  const files = checksum === undefined ? undefined : filesMatching(request.origin, checksum);
  if (files === undefined) return undefined;
  const origin = Object.fromEntries(files.map(({ name, contents }) => [name, contents.toString("base64")]));
  const answer = await checker?.check({ ...request, origin });
  if (answer === undefined || answer.fault !== undefined) return undefined;
  return answer.diagnostics.length + answer.contract.length === 0 ? answer : undefined;
}

/**
 * @param store `kept` lets the tool use its cache of results, and `fresh` doesn't
 * @param task the role's interface as JSON, or the argument that asks for a self-test
 */
export function buildCheckCommand(
  store: "kept" | "fresh",
  task: string,
  folder: string,
  options: StageOptions,
): ChildCommand {
  const args = [store, task, JSON.stringify(interfaceOf(options.protocol)), checksumToArg(options.checksum)];
  return typecheckCommand(kitRoot(), args, folder);
}

function problemsOf(result: StageResult<TypecheckReply>): Problem[] {
  if ("excess" in result) return [result.excess];
  if ("breakdown" in result) return [{ text: "The TypeScript compiler crashed on this code." }];
  const checked = result.answer;
  if ("broken" in checked) return [{ text: `The TypeScript compiler failed on this code: ${checked.broken}.` }];
  if (checked.fault !== undefined) throw new UsageError(checked.fault);
  return [...checked.diagnostics, ...checked.contract];
}
