import { UsageError } from "../../base/usage-error";
import type { Role } from "../../submission/compiler/compile";
import { kitRoot } from "../../base/kit-root";
import { wordOfSeal } from "../../submission/compiler/seal";
import type { Checked } from "../../submission/type-check/typecheck-child";
import { interfaceOf } from "./compile";
import { folderAt, GateStep, type StepResult, type StepOptions } from "./gate-step";
import type { Problem } from "../result";
import { typecheckCommand } from "../sandbox/child-command";
import type { Sandbox } from "../sandbox/sandbox";
import { roleInterface } from "../../course/roles";

/** The type check of a submission, in a process beside the simulation, so that nobody waits twice. */
export class Typecheck {
  private readonly step: GateStep<Checked>;
  /** Type errors, then breaches of the contract. Rejects with a KitFault when the check itself went wrong. */
  readonly problems: Promise<Problem[]>;
  /** What is most likely a mistake, and keeps nobody from running the code. */
  readonly warnings: Promise<Problem[]>;

  constructor(dir: string, role: Role, sandbox: Sandbox, options: StepOptions = {}) {
    // What is graded or comes from strangers is checked anew: a kept answer may be one of a machine that was broken then.
    const store = sandbox.kind === "none" && options.seal === undefined ? "kept" : "fresh";
    const demanded = JSON.stringify(interfaceOf(options.protocol));
    const seal = wordOfSeal(options.seal);
    const commandFor = (word: string) => typecheckCommand(kitRoot(), [store, word, demanded, seal], folderAt(dir));
    this.step = new GateStep("The type check", commandFor, JSON.stringify(roleInterface(role)), sandbox, options);
    this.problems = this.step.said.then(problemsOf);
    // Whoever gives the check up doesn't read its answer.
    this.problems.catch(() => undefined);
    this.warnings = this.step.said.then((said) =>
      "answer" in said && "warnings" in said.answer ? said.answer.warnings : [],
    );
    this.warnings.catch(() => undefined);
  }

  /** Ends it; its answer is no longer wanted. */
  stop(): void {
    this.step.stop();
  }
}

function problemsOf(said: StepResult<Checked>): Problem[] {
  if ("excess" in said) return [{ text: said.excess }];
  if ("breakdown" in said) return [{ text: "The TypeScript compiler itself breaks down over this code." }];
  const checked = said.answer;
  if ("broken" in checked) return [{ text: `The TypeScript compiler itself fails on this code: ${checked.broken}.` }];
  if (checked.fault !== undefined) throw new UsageError(checked.fault);
  return [...checked.diagnostics, ...checked.contract];
}
