/** Detects the language of a file, a submission or a program. Each function returns undefined for TypeScript. */
import type { SubmittedFile } from "./file-selection";
import type { Language } from "./language";
import { LANGUAGES, type LanguageId } from "./language-list";

/** An optional value for each language, keyed by its id. */
export type ByLanguage<T> = { [id in LanguageId]?: T | undefined };

let loaders: Readonly<Record<LanguageId, () => Language<LanguageId>>> | undefined;

/** Sets the implementation of each language. A loader runs only when a command needs its language. */
export function useLanguages(given: typeof loaders): void {
  loaders = given;
}

/** @throws Error if the entry point hasn't set the languages */
function load(id: LanguageId): Language<LanguageId> {
  if (loaders === undefined) throw new Error("the entry point has set no languages");
  return loaders[id]();
}

export function loadLanguages(): Language<LanguageId>[] {
  return LANGUAGES.map(({ id }) => load(id));
}

export function languageWithId(requestedId: string | undefined): Language<LanguageId> | undefined {
  const named = LANGUAGES.find(({ id }) => id === requestedId);
  return named && load(named.id);
}

export function languageOfFile(name: string): Language<LanguageId> | undefined {
  return languageOfFiles([{ name }]);
}

export function languageOfFiles(files: readonly { name: string }[]): Language<LanguageId> | undefined {
  return languageWithId(LANGUAGES.find(({ ending }) => files.some(({ name }) => name.endsWith(ending)))?.id);
}

export function languageOf(program: { protocol: string } & ByLanguage<object>): Language | undefined {
  return languageWithId(LANGUAGES.find(({ id }) => program[id] !== undefined)?.id);
}

/** Returns a submission's files without the course's tester. */
export function studentsFiles(files: readonly SubmittedFile[]): SubmittedFile[] {
  const language = languageOfFiles(files);
  return files.filter((file) => !language?.isCourseFile(file));
}
