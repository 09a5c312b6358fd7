/**
 * Links a finding to the earlier turn that set up the mistake, so that the report also shows the lines that ran then.
 */
import type { TraceEvent } from "../../engine/trace/event";
import { isTurn, type Turn } from "../../engine/trace/turns";
import type { RaftFinding } from "./findings";
import type { RuleName } from "./rule";
import type { World } from "./world";

/** The rules that a server can break by failing to clear a timer. */
const TIMER_RULES: readonly RuleName[] = ["leader-leads-on", "silent-when-killed"];

/** The rules that can break when a snapshot leaves the log at the wrong offset. */
const POSITION_RULES: readonly RuleName[] = [
  "append-tells-the-own-log",
  "one-entry-a-command",
  "applied-once-in-order",
];

/** A snapshot counts as recent if the server has saved at most this many times since. */
const SAVES_SINCE_MAX = 2;

export function withSuspectTurns(finding: RaftFinding, world: World): RaftFinding {
  const { rule, n, servers, ranAt = [n] } = finding;
  if (!TIMER_RULES.includes(rule) && !POSITION_RULES.includes(rule)) return finding;
  const turns = world.items.filter(isTurn).filter(({ server, trigger }) => server === servers[0] && trigger.n <= n);
  const earlier = TIMER_RULES.includes(rule) ? timerSetIn(turns) : recentSnapshotIn(turns, world);
  return earlier === undefined ? finding : { ...finding, ranAt: [ranAt[0], earlier.n, ...ranAt.slice(1)] };
}

/** If the last turn was started by a timer, returns the event that set that timer. */
function timerSetIn(turns: readonly Turn[]): TraceEvent | undefined {
  const trigger = turns.at(-1)?.trigger;
  const isIt = (each: TraceEvent): boolean =>
    each.kind === "arm" && trigger?.kind === "fire" && each.timer === trigger.timer;
  return turns.flatMap(({ effects }) => effects.filter(isIt)).at(-1);
}

function recentSnapshotIn(turns: readonly Turn[], world: World): TraceEvent | undefined {
  const isSnapshot = ({ trigger }: Turn): boolean =>
    trigger.kind === "snapshot" || (trigger.kind === "deliver" && world.requestOf(trigger)?.kind === "install");
  const last = turns.findLast(isSnapshot);
  const since = turns.filter(
    ({ trigger, effects }) => trigger.n > (last?.trigger.n ?? 0) && effects.some(({ kind }) => kind === "save"),
  );
  return since.length <= SAVES_SINCE_MAX ? last?.trigger : undefined;
}
