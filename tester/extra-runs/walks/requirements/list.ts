/**
 * What the READMEs and docs/students/limits.md require of a healthy majority, whatever faults came before. Walks check
 * these requirements. The laws check safety in every run, so it isn't listed here.
 *
 * A built-in lab part names those beyond progress in `requires`. The parts with a service leave `calm` (no needless
 * election) and `heartbeats` to Lab 2. Bounds on speed, a busy cluster's traffic and a snapshot's size depend on the
 * workload, so only their tests check them.
 */
import { Demands } from "../../../engine/cluster/demands";
import { demandPendingWork } from "../../scripting/checks/silence";
import type { ScriptContext } from "../../scripting/script-context";
import type { OptionalRequirement } from "../../../course/traits";
import { demandsOn, mustProgress } from "../../scripting/workload";
import { demandChange } from "./change";
import { demandCalm, demandHeartbeats, demandSameTerm } from "./idle";
import { killInTurn } from "./kill";
import { demandPausedRetries, demandRest, demandShortLogAfterBurst } from "./rest";
import { demandShortLog } from "./short-log";

interface Requirement {
  /** Its conditions, beside a healthy majority. */
  applies(context: ScriptContext): boolean;
  /** Returns false if the run gave it no chance to check. */
  demand(context: ScriptContext): unknown;
}

type ProgressRequirement = "leader" | "old-work" | "agreement" | "answer";

export type RequirementName = OptionalRequirement | ProgressRequirement | "same-term" | "rest" | "retries" | "burst";

/** The lab part's README must state the requirement. On slow links, only progress is required. */
function isStated(name: OptionalRequirement, { traits, cluster }: ScriptContext): boolean {
  return traits.requires.includes(name) && !cluster.network.profile.isSlow;
}

/** The limits on messages beside heartbeats hold in the lab parts with a log. */
function limitsMessages(context: ScriptContext): boolean {
  return isStated("heartbeats", context) && context.traits.subject === "log";
}

export const REQUIREMENTS: Readonly<Record<RequirementName, Requirement>> = {
  leader: {
    applies: () => true,
    demand: ({ cluster, servers }) => demandsOn(cluster, servers).leader(),
  },
  "old-work": {
    applies: () => true,
    demand: demandPendingWork,
  },
  agreement: {
    applies: ({ cluster }) => !cluster.hasService,
    demand: ({ workload }) => workload.demandProgress(),
  },
  answer: {
    applies: ({ cluster }) => cluster.hasService,
    demand: ({ workload }) => workload.demandLoad?.(),
  },
  "same-term": {
    applies: (context) => isStated("calm", context) && context.cluster.differences.ownTerms === undefined,
    demand: demandSameTerm,
  },
  calm: {
    applies: (context) => isStated("calm", context),
    demand: demandCalm,
  },
  heartbeats: {
    applies: (context) => isStated("heartbeats", context),
    demand: demandHeartbeats,
  },
  rest: {
    applies: limitsMessages,
    demand: demandRest,
  },
  retries: {
    applies: limitsMessages,
    demand: demandPausedRetries,
  },
  burst: {
    applies: (context) =>
      isStated("short-log", context) &&
      context.traits.maxRaftState > 0 &&
      context.traits.walk?.writeApart !== undefined,
    demand: demandShortLogAfterBurst,
  },
  "short-log": {
    applies: (context) => isStated("short-log", context) && context.traits.compacts,
    demand: demandShortLog,
  },
  "no-snapshot": {
    applies: (context) => isStated("no-snapshot", context) && !context.traits.compacts,
    demand: ({ cluster }) => new Demands(cluster).noSnapshot(),
  },
  // A walk's version says whether it asks for this.
  change: {
    applies: ({ voters, cluster }) => voters.mayChange && !cluster.network.profile.isSlow,
    demand: demandChange,
  },
  // It also holds without a healthy majority.
  kill: {
    applies: (context) => isStated("kill", context),
    demand: killInTurn,
  },
};

/** Checks a requirement if it applies to the servers at this point, and returns whether it was checked. */
export async function demand(name: RequirementName, context: ScriptContext): Promise<boolean> {
  const isRequired =
    mustProgress(context.cluster, context.servers) !== undefined && REQUIREMENTS[name].applies(context);
  return isRequired && (await REQUIREMENTS[name].demand(context)) !== false;
}
