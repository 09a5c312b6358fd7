/**
 * Collects what a submission's probes report during one turn (the handling of one event). A probe is a call that
 * compiler/probes.ts wraps around an expression, so that a failure report can show the values that the code saw. The
 * result has one line for each evaluation: the probe's number, and then the value's text, or "+id" and "-id" for the
 * start and end of an `await`. `Inspected.probed` has the details.
 */
import { bare, follow, inherits, keys, PromiseBuiltin, slice } from "../builtins";
import { isProxy } from "./replica";
import { markEffects, outbox } from "../outbox";
import { PROBE_REPORTS_MAX } from "../../wire";
import { valueText } from "./value-text";

/** How many waits are followed in one turn. An endless chain of promises has millions, which would take too long. */
const WAITS_MAX = 50_000;

const PromisePrototype = PromiseBuiltin.prototype;

let reported = "";
let counts = bare<number>();
/**
 * A probe reports only its first `PROBE_REPORTS_MAX` evaluations in a turn, and its last one. This holds the last
 * evaluation so far of each probe that has exceeded the limit, and its offset in `reported`.
 */
let overLimit = bare<{ order: number; offset: number; value: unknown }>();
let lastOrder = 0;
let lastWait = 0;
let lastWaitBeforeTurn = 0;

function report(probe: number, result: string): void {
  reported += probe + " " + result + "\n";
}

function recordValue(probe: number, value: unknown): void {
  const count = (counts[probe] ?? 0) + 1;
  counts[probe] = count;
  if (count <= PROBE_REPORTS_MAX) return report(probe, valueText(value));
  overLimit[probe] = { order: ++lastOrder, offset: reported.length, value };
}

/** Any function is formatted as "", so one stands in for "no value". */
function unlessObject(value: unknown): unknown {
  return typeof value === "object" && value !== null ? recordValue : value;
}

/**
 * Puts the last evaluations in their places, so that one from an earlier pass of a loop isn't taken for part of the
 * last pass. An object may have changed since then, so it has no value.
 */
function reportOverLimit(): void {
  const probes = keys(overLimit);
  const byOrder = bare<number>();
  for (let i = 0; i < probes.length; i++) byOrder[overLimit[+probes[i]!]!.order] = +probes[i]!;
  // An object lists its integer keys in ascending order.
  const orders = keys(byOrder);
  for (let i = orders.length - 1; i >= 0; i--) {
    const probe = byOrder[+orders[i]!]!;
    const { offset, value } = overLimit[probe]!;
    const later = slice(reported, offset, reported.length);
    reported = slice(reported, 0, offset);
    report(probe, valueText(unlessObject(value)));
    reported += later + (counts[probe]! > PROBE_REPORTS_MAX + 1 ? "skipped " + probe + "\n" : "");
  }
}

function isPromise(value: unknown): boolean {
  return typeof value === "object" && value !== null && !isProxy(value) && inherits(value, PromisePrototype);
}

/** Says what a wait is for, judging by the last request or timer that its operand created. */
function describeWaitTarget(mark: number): string {
  for (let i = markEffects() - 1; i >= mark; i--) {
    const effect = outbox[i]!;
    if (effect[0] === "send") return " reply " + effect[1];
    if (effect[0] === "arm") return " timer " + effect[1];
  }
  return "";
}

/** The functions that the script calls. Each returns the value that it is given. */
export const probe = {
  read(number: number, value: unknown): unknown {
    recordValue(number, value);
    return value;
  },
  /**
   * Reports an assigned value, but not the text of an object: formatting one is slow, and the read that produced it has
   * already done so.
   */
  write(number: number, value: unknown): unknown {
    recordValue(number, unlessObject(value));
    return value;
  },
  /** Reports the number that `++` or `--` has stored, which differs from the expression's value by `change`. */
  update(number: number, change: number, value: unknown): unknown {
    recordValue(number, typeof value === "number" ? value + change : recordValue);
    return value;
  },
  /** Reports only that the probe was passed. `recordValue` stands in for "no value". */
  step(number: number, value?: unknown): unknown {
    recordValue(number, recordValue);
    return value;
  },
  test(number: number, value: unknown): unknown {
    recordValue(number, !!value);
    return value;
  },
  mark: markEffects,
  /**
   * Reports the start of an `await`, and later its end. `mark` is the number of effects that the turn had caused before
   * the operand was evaluated.
   */
  wait(number: number, mark: number, value: unknown): unknown {
    if (lastWait - lastWaitBeforeTurn >= WAITS_MAX || !isPromise(value)) return value;
    const id = ++lastWait;
    const end = (): void => report(number, "-" + id);
    report(number, "+" + id + describeWaitTarget(mark));
    void follow(value, end, end);
    return value;
  },
};

/** Returns the lines that were reported in this turn, and resets the state for the next turn. */
export function takeProbed(): string {
  reportOverLimit();
  const taken = reported;
  reported = "";
  counts = bare();
  overLimit = bare();
  lastOrder = 0;
  lastWaitBeforeTurn = lastWait;
  return taken;
}
