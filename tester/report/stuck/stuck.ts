/** Explains a run that made no progress: who is stuck, and where in the code. It says only what the recording shows. */
import { nameOf, secondsOf } from "../../engine/trace/event";
import type { Fact } from "../../explain/diagnosis";
import { absentServers } from "../../explain/absent-servers";
import { isAboutProgress } from "../../explain/ranking";
import type { RunReport } from "../../explain/run-report";
import type { Violation } from "../../laws/violation";
import { protocolIn } from "../../protocols/protocols";
import { Search, type Hit, type Locator, type Recording } from "../frame/search";
import { ELECTION_LEADS } from "./election-leads";
import { isDeadlock } from "./held-threads";
import { keptLock } from "./locks";
import { OPERATION_LEADS } from "./operation-leads";
import { REPLICATION_LEADS } from "./replication-leads";

export interface Stuck {
  hit: Hit | undefined;
  /** What stopped or keeps repeating, where in the code, and which servers are absent. */
  sentences: string[];
  /** Whether a lock is never released. That explains more than any rule or stack. */
  isLocked?: true;
}

const RAFT_LEADS: Record<string, Locator> = { ...ELECTION_LEADS, ...REPLICATION_LEADS, ...OPERATION_LEADS };

/** Follows the most telling fact. Returns undefined if no fact is about progress. */
export function stuckIn({ run, diagnosis, failure }: RunReport, recording: Recording): Stuck | undefined {
  const leads = protocolIn(recording.events).name === "raft" ? RAFT_LEADS : OPERATION_LEADS;
  const facts = Object.keys(leads).flatMap((kind) => diagnosis?.facts?.find((each) => each.kind === kind) ?? []);
  // If a server has broken a rule, a leader that steps down is probably its victim.
  const fact = facts.find(({ kind }) => kind !== "steps-down" || failure?.origin === undefined);
  const { n } = run.violation!;
  const keeper = keeperOf(run.violation!, fact, recording);
  if (keeper !== undefined) return { hit: keeper, sentences: [keeper.says!], isLocked: true };
  if (run.stalls) return undefined;
  if (fact === undefined) return failure?.origin === undefined ? firstWaiting(run, diagnosis) : undefined;
  const { nodes = [], at = [n] } = fact;
  const hit = leads[fact.kind](new Search(recording, { ...fact, nodes, at }));
  const naming = nodes.length > 0 ? undefined : facts.find((each) => each.nodes !== undefined);
  const absent = nodes.length > 0 ? absentServers(recording.events, at[0], nodes[0]) : undefined;
  return { hit, sentences: [naming?.text, fact.text, hit?.says, absent].flatMap((text) => text ?? []) };
}

/** Without a fact, says what the first of the violation's servers was waiting for. */
function firstWaiting({ violation, stats }: RunReport["run"], diagnosis: RunReport["diagnosis"]): Stuck | undefined {
  const waiting = diagnosis?.waiting.find(({ server }) => violation!.servers.includes(server));
  if (waiting === undefined || (diagnosis!.facts ?? []).length > 0) return undefined;
  const state = `${nameOf(waiting.server, stats.servers)} ${waiting.text}`;
  return { hit: undefined, sentences: [violation!.what, `${state} (since ${secondsOf(waiting.sinceUs)}).`] };
}

/** Looks for a lock that is never released, in a deadlock or where progress stopped. */
function keeperOf(violation: Violation, fact: Fact | undefined, recording: Recording): Hit | undefined {
  if (fact === undefined && !isDeadlock(violation) && !isAboutProgress(violation)) return undefined;
  return keptLock(recording, [...new Set([...(fact?.nodes ?? []), ...violation.servers])], violation.n);
}
