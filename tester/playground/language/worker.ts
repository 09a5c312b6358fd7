/** The entry point of the TypeScript worker. */
import { Language } from "./language";
import type { Answer, Arguments, FromLanguage, Method, ToLanguage } from "./messages";

function tell(message: FromLanguage): void {
  postMessage(message);
}

let language: Language | undefined;

addEventListener("message", ({ data }: MessageEvent<ToLanguage>) => {
  if (data.kind === "load") {
    language = new Language(data.declarations);
    return;
  }
  const { id, written, method, given } = data;
  try {
    language!.take(written);
    const answers = language![method] as (...given: Arguments<Method>) => Answer<Method>;
    tell({ id, answer: answers.apply(language, given) });
  } catch (error) {
    tell({ id, error: String(error) });
  }
});
