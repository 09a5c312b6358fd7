import type { Program } from "../../../tester/engine/runtime/program";
import type { RunRequest } from "../../../tester/run/child/child-messages";
import { ChildRunner, type ChildEnding } from "../../../tester/run/child/child-runner";

/**
 * A child process that executes runs one at a time, and is replaced if it dies. The bank's programs can share one,
 * which saves V8's warm-up for each program. Unlike a `Pool`, it never retries a run, so it hides no error.
 */
export class WarmChild {
  private runner: ChildRunner | undefined;

  /** @param kit the folder of the built kit to use */
  constructor(private readonly kit: string) {}

  run(program: Program, request: RunRequest, onFollowUp?: (edits: string) => void): Promise<ChildEnding> {
    if (this.runner?.isReusable !== true) {
      this.stop();
      this.runner = new ChildRunner(undefined, "plain", { kit: this.kit });
    }
    this.runner.load(program);
    return this.runner.run(request, onFollowUp);
  }

  stop(): void {
    this.runner?.stop();
  }
}
