/** Runs the diagnosis on passing runs. A rule that such a run breaks guides the search, but never affects a verdict. */
import { consecutive } from "../../course/tiers";
import { percent, type Stream } from "../../engine/sim/random";
import { parseEdits, printEdits } from "../../engine/trace/edit";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import { brokenRules } from "../../explain/explainers";
import type { Broken } from "../../explain/diagnosis";
import { majorityIn, protocolIn } from "../../protocols/protocols";

export interface Suspicion extends Pick<Broken, "rule" | "words" | "source" | "what"> {
  token: string;
}

/** Returns the first finding for each rule. Returns none in a bug hunt, where finding the bug is the student's task. */
export function findBrokenRules(events: readonly TraceEvent[]): Broken[] {
  if ((events[0] as EventOf<"run">).facts.isHunt) return [];
  const certain = brokenRules(events);
  return certain.filter(({ rule }, i) => certain.findIndex((other) => other.rule === rule) === i);
}

/**
 * Returns the edits for an audit that starts where a rule was broken. Its majority is drawn from the servers involved
 * first.
 */
export function buildAuditEdits({ n, servers: suspects }: Broken, events: readonly TraceEvent[], rng: Stream): string {
  const { servers, edits } = events[0] as EventOf<"run">;
  const all = rng.shuffle(consecutive(0, servers));
  const members = [...new Set([...all.filter((id) => suspects.includes(id)), ...all])];
  const hasDisk = protocolIn(events).differences?.forgets === undefined;
  const isPowerCut = hasDisk && events.some(({ kind }) => kind === "crash") && rng.chance(percent(50));
  const majority = rng.shuffle(members.slice(0, majorityIn(events).size));
  return printEdits([...parseEdits(edits), { kind: isPowerCut ? "powerCut" : "isolation", n, members: majority }]);
}
