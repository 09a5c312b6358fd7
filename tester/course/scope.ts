/**
 * A scope limits the tests to what a known course requires (docs/instructors/settings.md#scope).
 *
 * A course demands what its handout and the paper say, not just what its tests catch. So `go-labs` keeps duplicates,
 * delays and pauses. The one exception is that a clerk's request never arrives twice. MIT's `labrpc` repeats nothing,
 * and its labs let a server take a request as proof that the previous one is done. `go-labs` demands what all editions
 * of MIT's labs do, and smaller differences belong to the skeleton.
 *
 * A test's own run is the same under every scope, so its token needs none. A walk draws only its scope's faults.
 */
import type { Scope } from "../settings";
import {
  checkDefinition,
  checkNames,
  checkValue,
  COUNT,
  FLAG,
  isObject,
  NAME,
  optional,
  TITLE,
  recordField,
} from "./definition";
import { isScenario, type ScenarioDefinition } from "./scenario";
import type { ScopeRules } from "./traits";

export const SCOPES = ["auto", "all", "go-labs"] as const satisfies Scope[];

export const EVERYTHING: ScopeRules = {
  requirements: ["progress", "calm", "heartbeats", "kill", "short-log", "no-snapshot", "change"],
  faults: ["outsiders", "starving", "bad luck", "lasting"],
  hasRanges: true,
};

/** MIT's tests demand progress only where they wait for it. */
const GO_LABS: ScopeRules = { requirements: ["short-log"], faults: [], hasRanges: false };

export function rulesOfScope(name: string): ScopeRules {
  return name === "go-labs" ? GO_LABS : EVERYTHING;
}

/** A lab part's overrides for one scope. They decide which runs take place. */
export interface LabScope {
  /** The cluster sizes that random walks and shrunk runs may use. By default any size is allowed. */
  servers?: readonly number[];
  /**
   * Whether repeating a client's request would require more than the course does. Audits then repeat none, and `raftlab
   * search` plays walks only with the settings of a test that has them.
   */
  walksGoBeyond?: boolean;
  /**
   * The tests that require more than the course does, each with the reason. They have no points, and run only on
   * request.
   */
  beyond?: Readonly<Record<string, string>>;
  /** The course's own number for this lab part, if it differs, keyed by the year in which that numbering started. */
  numbers?: Readonly<Record<number, string>>;
  /** Tests that exist only in this scope, such as a milder version of a test that is outside the scope. */
  scenarios?: Readonly<Record<string, ScenarioDefinition>>;
}

/** The cluster sizes that walks use. A scope must allow at least one of them. */
const WALK_SIZES = [3, 5];

const FIELDS = {
  servers: optional({
    wanted: `a list of cluster sizes that includes ${WALK_SIZES.join(" or ")}`,
    fits: (sizes) => Array.isArray(sizes) && sizes.every(COUNT.fits) && WALK_SIZES.some((size) => sizes.includes(size)),
  }),
  walksGoBeyond: optional(FLAG),
  numbers: optional({ wanted: "an object that maps years to names", fits: isObject }),
  beyond: optional(recordField("an object that maps test names to reasons", TITLE.fits)),
  scenarios: optional(recordField("an object that maps names to scenarios", isScenario)),
};

/**
 * @param tests the names of the tests that the lab part lists
 * @throws UsageError
 */
export function checkScopes(owner: string, scopes: Readonly<Record<string, LabScope>>, tests: readonly string[]): void {
  const taken = new Set(tests);
  for (const [name, scope] of Object.entries(scopes)) {
    const where = `the scope "${name}" of ${owner}`;
    checkDefinition(where, scope, FIELDS);
    checkNames(where, "test that the lab part lists", scope.beyond, tests);
    for (const test of Object.keys(scope.scenarios ?? {})) {
      checkValue(where, "the name of a scenario", test, NAME);
      checkValue(where, "the name of a scenario", test, { wanted: "unique", fits: () => !taken.has(test) });
      taken.add(test);
    }
  }
}
