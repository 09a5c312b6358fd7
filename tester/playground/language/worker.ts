/** The entry point of the web worker that runs TypeScript's language service for the playground's editor. */
import { EditorLanguage } from "./language";
import type { MethodResult, Arguments, FromLanguage, LanguageMethod, ToLanguage } from "./messages";

let language: EditorLanguage | undefined;

addEventListener("message", ({ data }: MessageEvent<ToLanguage>) => {
  if (data.kind === "load") {
    language = new EditorLanguage(data.declarations);
    return;
  }
  const { written, method, given } = data;
  try {
    language!.take(written);
    const handler = language![method] as (...given: Arguments<LanguageMethod>) => MethodResult<LanguageMethod>;
    postMessage({ answer: handler.apply(language, given) } satisfies FromLanguage);
  } catch (error) {
    postMessage({ error: String(error) } satisfies FromLanguage);
  }
});
