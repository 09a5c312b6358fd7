/**
 * Merges the events that reach a server at the same time into one turn. A turn is a server's handling of one event (its
 * trigger), and the Raft diagnosis reads a trace turn by turn.
 */
import { isTurn, type Trigger, type Turn } from "../../../engine/trace/turns";
import type { TraceEvent } from "../../../engine/trace/event";

const WAKES: readonly Trigger["kind"][] = ["deliver", "return", "noreply", "fire"];

/**
 * Merges triggers that reach a server at the same time if it hasn't acted in between, because the trace doesn't show
 * which effect belongs to which trigger. The merged turn is represented as if the server had resumed after a pause.
 */
export function mergeSimultaneousTurns(items: readonly (Turn | TraceEvent)[]): readonly (Turn | TraceEvent)[] {
  const last = new Map<number, { turn: Turn; at: number }>();
  const joined: (Turn | TraceEvent | undefined)[] = [...items];
  items.forEach((item, at) => {
    if (!isTurn(item)) return;
    const { server, trigger } = item;
    const before = last.get(server);
    let turn = item;
    if (before !== undefined && canMerge(before.turn, trigger)) {
      const waited = before.turn.waited.length > 0 ? before.turn.waited : [before.turn.trigger];
      turn = {
        ...item,
        trigger: { n: trigger.n, atUs: trigger.atUs, server, kind: "resume" },
        waited: [...waited, trigger],
      };
      joined[before.at] = undefined;
      joined[at] = turn;
    }
    last.set(server, { turn, at });
  });
  return joined.filter((item) => item !== undefined);
}

function canMerge({ trigger, waited, effects }: Turn, next: Trigger): boolean {
  const isWake = WAKES.includes(trigger.kind) || (trigger.kind === "resume" && waited.length > 0);
  return isWake && effects.length === 0 && trigger.atUs === next.atUs && WAKES.includes(next.kind);
}
