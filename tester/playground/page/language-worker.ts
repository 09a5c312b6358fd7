/** The page's asynchronous client for the TypeScript worker. */
import type { Declarations } from "../language/declarations";
import type { EditedSubmission } from "../language/language";
import type { MethodResult, Arguments, FromLanguage, LanguageMethod, ToLanguage } from "../language/messages";
import { startWorker } from "../start-worker";

export class LanguageWorker {
  private readonly worker: Worker;
  /** The callbacks of the requests that are waiting for a reply, oldest first. */
  private readonly waiting: ((answer: FromLanguage) => void)[] = [];
  /** Set once the worker has crashed. It is the answer to every request. */
  private failure: FromLanguage | undefined;

  constructor(script: string, declarations: Declarations) {
    this.worker = startWorker(script, "language");
    this.worker.addEventListener("message", ({ data }: MessageEvent<FromLanguage>) => this.waiting.shift()?.(data));
    this.worker.addEventListener("error", ({ message }) => {
      this.failure = { error: message || "TypeScript can't start" };
      for (const answer of this.waiting.splice(0)) answer(this.failure);
    });
    this.worker.postMessage({ kind: "load", declarations } satisfies ToLanguage);
  }

  ask<M extends LanguageMethod>(
    written: EditedSubmission,
    method: M,
    ...given: Arguments<M>
  ): Promise<MethodResult<M>> {
    return new Promise((resolve, reject) => {
      this.waiting.push((reply) =>
        "error" in reply ? reject(new Error(reply.error)) : resolve(reply.answer as MethodResult<M>),
      );
      if (this.failure === undefined)
        this.worker.postMessage({ kind: "ask", written, method, given } satisfies ToLanguage);
      else this.waiting.pop()!(this.failure);
    });
  }
}
