/** Finds the compiler version for each submission. Traces depend on the compiler, so grades record its version. */
import { describeFault } from "../../run/suite/suite";
import { detectLanguage } from "../../submission/sources";
import type { ByLanguage } from "../../submission/languages";
import type { Language } from "../../submission/language";
import type { StagedSubmission } from "../candidate/staged-submission";

type Installed = ByLanguage<string> & Pick<StagedSubmission, "fault">;

/** Returns the version of this machine's compiler, or the reason why it isn't available. */
export function findInstalled(language: Language): Promise<Installed> {
  return language.version().then(
    (version) => ({ [language.id]: version }),
    (error: unknown) => ({ fault: describeFault(error) }),
  );
}

/**
 * Adds the compiler version to each submission that isn't in TypeScript.
 *
 * @param before the versions from the folder's earlier grades, which are used if this machine lacks the compiler
 */
export async function withCompilerVersions(
  all: readonly StagedSubmission[],
  before: ByLanguage<string> = {},
): Promise<StagedSubmission[]> {
  const lookups = new Map<Language, Promise<Installed>>();
  const withVersion = async (each: StagedSubmission): Promise<StagedSubmission> => {
    const language = (each.problem ?? each.fault) === undefined ? detectLanguage(each.impl) : undefined;
    if (language === undefined) return each;
    if (!lookups.has(language)) lookups.set(language, findInstalled(language));
    const found = await lookups.get(language)!;
    const earlierVersion = before[language.id];
    return {
      ...each,
      ...(found.fault !== undefined && earlierVersion !== undefined ? { [language.id]: earlierVersion } : found),
    };
  };
  return Promise.all(all.map(withVersion));
}
