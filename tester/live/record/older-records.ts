/**
 * Upgrades the lines of a live record as they are read, so that all other code knows only today's form. Up to version
 * 0.4, a record stated some facts only in a message's text.
 */
import { roleInterface } from "../../course/roles";
import type { Effect, ThrownHow } from "../../engine/runtime/mailbox";
import type { Program } from "../../engine/runtime/program";
import { IMMEDIATE_US, TIMER_MIN_US } from "../../engine/runtime/wire";
import type { EventData } from "../../engine/trace/event";
import { restoreFaultFields } from "../../engine/trace/fault-text";
import { withBoxedHandles } from "../../submission/compiler/using-handles";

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

export function upgradeAction(stored: EventData, servers: number): EventData {
  const action = restoreFaultFields(stored, servers) ?? stored;
  if (action.kind === "step" && /^the test ends early(:| after it missed)/.test(action.text))
    return { ...action, endsEarly: true };
  if (action.kind === "unmet" && /(^a leader of|"by) half of the cluster/.test(action.expected))
    return { ...action, isTie: true };
  return action;
}

/** How the script ends if version 0.14 gave its timers objects as handles, which `using` took as they were. */
const HAD_OBJECT_HANDLES = /,true,(true|false)\);\}$/;

/** A program of version 0.2 has no `service`. This adds it, also to the script's final call. */
export function upgradeProgram(program: Program): Program {
  if (HAD_OBJECT_HANDLES.test(program.script))
    return { ...program, script: withBoxedHandles(program.script.replace(HAD_OBJECT_HANDLES, ",$1);}")) };
  const service = program.service ?? roleInterface(program.role);
  if (service === "raft" || program.service !== undefined) return program;
  return { ...program, service, script: program.script.replace(/\);\}$/, () => `,${JSON.stringify(service)});}`) };
}

/**
 * Returns a replay's effect in the form that `recorded` may have. An early record has a 1 ms timer for a
 * `setImmediate`, and only the replay shows which of the two it was.
 */
export function asRecorded(effect: Effect | undefined, recorded: Effect | undefined): Effect | undefined {
  const wasTimer = recorded?.[0] === "arm" && recorded[2] === TIMER_MIN_US;
  return wasTimer && effect?.[0] === "arm" && effect[2] === IMMEDIATE_US ? ["arm", effect[1], TIMER_MIN_US] : effect;
}
