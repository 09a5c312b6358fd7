/** The entry point of the TypeScript worker. */
import { Language } from "./language";
import type { Answer, Arguments, FromLanguage, Method, ToLanguage } from "./messages";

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
    postMessage({ id, answer: answers.apply(language, given) } satisfies FromLanguage);
  } catch (error) {
    postMessage({ id, error: String(error) } satisfies FromLanguage);
  }
});
