/**
 * Reads the names in a probe's expression, and tells which of them it writes. A probe is an instrumented expression of
 * the submission, such as `this.log[i].term`, that reports its value in a replay.
 */
import type { Probe } from "../../engine/runtime/program";

/** The methods that change the object they are called on. */
const MUTATOR = /^(push|pop|splice|(un)?shift|set|add|delete|clear|fill|append|truncate\w*|reset|send)$/i;

const MESSAGE_VARIABLE = /^(args?|re(q|quest|ply|s|sp|sponse|sult)|msg|message)\d*$|(Args|Reply|Msg)$/;

const paths = new WeakMap<Probe, string[]>();

/** Returns the names outside of all brackets: `this.log[i].term` gives `this`, `log` and `term`. */
export function pathOf(probe: Probe): string[] {
  if (!paths.has(probe)) {
    let depth = 0;
    const parts = probe.text.replace(/^len\((.*)\)$/, "$1").match(/[\w$]+|[([]|[)\]]/g) ?? [];
    // A bracket only changes the depth: both of its comparisons are false for balanced brackets.
    const isOuter = (part: string) =>
      "([".includes(part) ? depth++ < 0 : ")]".includes(part) ? depth-- < 0 : depth === 0 && part !== "length";
    paths.set(probe, parts.filter(isOuter));
  }
  return paths.get(probe)!;
}

/** Returns the last name outside of all brackets, such as a field's or a called method's. */
export function endOfPath(probe: Probe): string {
  return pathOf(probe).at(-1) ?? "";
}

/** Whether a variable holds a message, judging by the names that almost every program gives to those. */
export function isMessage(variable: string): boolean {
  return MESSAGE_VARIABLE.test(variable);
}

/** Returns the path of what a probe changes, which is empty if it changes nothing. */
export function targetOf(probe: Probe): string[] {
  // A destructuring sets variables, each of which stands for the field of its name.
  const path = probe.text.startsWith("{") ? [] : pathOf(probe);
  if (probe.kind === "write" || probe.kind === "field") return path;
  if (probe.kind !== "call" || !MUTATOR.test(path.at(-1) ?? "")) return [];
  // In `time.Now().Add(d)`, the name before the method is a function's, and no field.
  const isOnResult = probe.text.replace(/[\s!?]/g, "").includes(`).${path.at(-1)}`);
  return path.slice(0, isOnResult ? -2 : -1);
}

/** Returns the name of the field of a server's state that a probe changes. Local variables and messages don't count. */
export function changedField(probe: Probe): string | undefined {
  const target = targetOf(probe);
  return target.length > 1 && !isMessage(target[0]) ? target.at(-1) : undefined;
}

/** Whether a probe decides something, or changes the state. Any other hit only passes values on. */
export function isDecisive(probe: Probe): boolean {
  return probe.kind === "test" || changedField(probe) !== undefined;
}

/** Returns the name of the field that a probe sets in a message, or in any other new object. */
export function builtField(probe: Probe): string | undefined {
  const target = targetOf(probe);
  return probe.kind === "field" || (target.length > 1 && isMessage(target[0])) ? target.at(-1) : undefined;
}
