/** The page's asynchronous client for the TypeScript worker. */
import type { Declarations } from "../language/declarations";
import type { EditedSubmission } from "../language/language";
import type { MethodResult, Arguments, FromLanguage, LanguageMethod, ToLanguage } from "../language/messages";
import { startWorker } from "../start-worker";

export class LanguageWorker {
  private readonly worker: Worker;
  private readonly waiting = new Map<number, (answer: FromLanguage) => void>();
  private asked = 0;

  constructor(script: string, declarations: Declarations) {
    this.worker = startWorker(script, "language");
    this.worker.addEventListener("message", ({ data }: MessageEvent<FromLanguage>) => {
      this.waiting.get(data.id)!(data);
      this.waiting.delete(data.id);
    });
    this.worker.postMessage({ kind: "load", declarations } satisfies ToLanguage);
  }

  ask<M extends LanguageMethod>(
    written: EditedSubmission,
    method: M,
    ...given: Arguments<M>
  ): Promise<MethodResult<M>> {
    const id = ++this.asked;
    return new Promise((resolve, reject) => {
      this.waiting.set(id, (heard) =>
        "error" in heard ? reject(new Error(heard.error)) : resolve(heard.answer as MethodResult<M>),
      );
      this.worker.postMessage({ kind: "ask", id, written, method, given } satisfies ToLanguage);
    });
  }
}
