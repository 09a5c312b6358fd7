/**
 * Identifies the version of raftlab (the kit) that produces a grade, so that saved results are reused only with the
 * same code. The code that judges and the code that explains failures have separate hashes.
 */
import { kitHashes, kitIdentity, labHashes } from "../../run/kit-identity";
import type { KitIdentity } from "../../run/result";
import { LANGUAGES } from "../../submission/language-list";
import type { ByLanguage } from "../../submission/languages";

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
