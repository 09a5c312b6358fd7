/**
 * Identifies the version of raftlab (the kit) that produces a grade, so that saved results are reused only with the
 * same code. The code that judges and the code that explains failures have separate hashes.
 */
import { getOrInsert } from "../../base/get-or-insert";
import { kitHashes, kitIdentity, labHashes } from "../../run/kit-identity";
import type { KitIdentity } from "../../run/result";
import { LANGUAGES } from "../../submission/language-list";
import type { ByLanguage } from "../../submission/languages";
import { describeFault } from "../../run/suite/suite";
import { detectLanguage } from "../../submission/sources";
import type { Language } from "../../submission/language";
import type { StagedSubmission } from "../candidate/staged-submission";

/**
 * The kit's hashes, and the compiler version of each language other than TypeScript that a submission uses. The hashes
 * in `labs` cover the hidden tests.
 */
export interface GraderKit extends KitIdentity, ByLanguage<string> {
  labs: Record<string, string>;
  /** The SHA-256 of the code that explains and draws failures, in hex, or "" if it is unknown. */
  explanations: string;
}

/** @param graded the submissions whose compiler versions to include */
export function graderKit(graded: readonly ByLanguage<string>[] = []): GraderKit {
  const used = graded.flatMap((each) => LANGUAGES.flatMap(({ id }) => (each[id] ? [[id, each[id]] as const] : [])));
  return {
    ...kitIdentity(),
    labs: labHashes("graded"),
    explanations: kitHashes().explanations ?? "",
    ...Object.fromEntries(used),
  };
}

/** Returns the compiler versions of a kit or a submission. */
export function versionsIn(versions: ByLanguage<string>): string[] {
  return LANGUAGES.flatMap(({ id }) => versions[id] ?? []);
}

/**
 * Identifies the code that decides a lab part's result. The scoring code isn't hashed, so the kit's version represents
 * it.
 */
export function judgingCodeIdOf({ version, hash, nodeMajor, labs }: GraderKit, lab: string): string {
  return `${version}\n${labs[lab] ?? hash}\n${nodeMajor}`;
}

type Installed = ByLanguage<string> & Pick<StagedSubmission, "fault">;

/**
 * Finds the compiler version for each submission. Traces depend on the compiler, so grades record its version.
 *
 * Returns the version of this machine's compiler, or the reason why it isn't available.
 */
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
    const found = await getOrInsert(lookups, language, () => findInstalled(language));
    const earlierVersion = before[language.id];
    return {
      ...each,
      ...(found.fault !== undefined && earlierVersion !== undefined ? { [language.id]: earlierVersion } : found),
    };
  };
  return Promise.all(all.map(withVersion));
}
