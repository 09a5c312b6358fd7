/** Runs the diagnosis on passing runs. Its findings guide a search, and never affect a verdict. */
import type { Stream } from "../engine/sim/random";
import { parseEdits, printEdits } from "../engine/trace/edit";
import type { EventOf, TraceEvent } from "../engine/trace/event";
import type { Broken } from "../explain/diagnosis";
import { brokenRules } from "../explain/explainers";
import { majorityIn, protocolIn } from "../protocols/protocols";

/** A diagnosis rule that a passing run seems to break. */
export interface Suspicion extends Pick<Broken, "rule" | "words" | "source" | "what"> {
  token: string;
}

/**
 * Returns the first definite violation of each diagnosis rule. Returns none in a bug hunt, where finding them is the student's
 * task.
 */
export function brokenRulesIn(events: readonly TraceEvent[]): Broken[] {
  if ((events[0] as EventOf<"run">).facts.isHunt) return [];
  const certain = brokenRules(events);
  return certain.filter(({ rule }, i) => certain.findIndex((other) => other.rule === rule) === i);
}

/** Returns the edits for an audit that starts at a broken rule, with a bare majority that includes the servers involved. */
export function auditAt({ n, servers: suspects }: Broken, events: readonly TraceEvent[], dice: Stream): string {
  const { servers, edits } = events[0] as EventOf<"run">;
  const all = dice.shuffle(Array.from({ length: servers }, (_, id) => id));
  const members = [...new Set([...all.filter((id) => suspects.includes(id)), ...all])];
  const hasDisk = protocolIn(events).differences?.forgets === undefined;
  const isPowerCut = hasDisk && events.some(({ kind }) => kind === "crash") && dice.chance(500_000);
  const majority = dice.shuffle(members.slice(0, majorityIn(events).size));
  return printEdits([...parseEdits(edits), { kind: isPowerCut ? "powerCut" : "isolation", n, members: majority }]);
}
