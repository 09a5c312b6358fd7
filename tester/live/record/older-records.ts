/**
 * Upgrades the records of live runs that raftlab 0.4 or earlier wrote. Those state some facts only in a message's text,
 * so these functions derive the fields that current code reads.
 */
import type { Effect, ThrownHow } from "../../engine/runtime/mailbox";
import type { EventData } from "../../engine/trace/event";

const CODES: readonly { how: ThrownHow; start: string; code: ThrownHow }[] = [
  { how: "misuse", start: 'called "', code: "no-handler" },
  { how: "misuse", start: 'calls "', code: "no-such-method" },
  { how: "contract", start: "start's index ", code: "start-index" },
];

export function upgradeEffect(effect: Effect): Effect {
  if (effect[0] !== "throw") return effect;
  const [kind, how, text, ...rest] = effect;
  const found = CODES.find((each) => each.how === how && text.startsWith(each.start));
  return [kind, found?.code ?? how, text, ...rest];
}

export function upgradeAction(action: EventData): EventData {
  if (action.kind === "step" && /^the test ends early(:| after it missed)/.test(action.text))
    return { ...action, endsEarly: true };
  if (action.kind === "unmet" && /(^a leader of|"by) half of the cluster/.test(action.expected))
    return { ...action, isTie: true };
  return action;
}
