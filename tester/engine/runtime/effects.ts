/**
 * Validates the effects (sends, saves, timers and so on) that come out of a realm, the isolated context in which a
 * submission runs. They are untrusted, so each field is checked for type and range, and then copied. Whether a server
 * may cause an effect is checked separately, in engine/cluster/allowed-effects.ts.
 *
 * JSON fields must be valid and fit on one line, because the trace embeds them verbatim.
 */
import { JSON_DEPTH_MAX } from "../trace/json-depth";
import { isJson } from "../trace/json-text";
import { misuse, type Effect, type ThrownHow } from "./mailbox";
import { NODE_WARNINGS, type RawWarning } from "./node-warnings";
import {
  EFFECTS_MAX,
  isValidMethodName,
  THROWN_TEXT_MAX,
  IMMEDIATE_US,
  TIMER_MAX_MS,
  TIMER_MIN_US,
  USUAL_SERVER,
} from "./wire";

const FRAMES_MAX = 50;

/** Describes a malformed effect. The text completes a sentence that starts with "its requests to the tester". */
class Malformed {
  constructor(readonly text: string) {}
}

function readDelay(field: unknown): number {
  return field === IMMEDIATE_US ? IMMEDIATE_US : readInteger(field, TIMER_MIN_US, TIMER_MAX_MS * 1_000);
}

function readInteger(field: unknown, low: number, high = Number.MAX_SAFE_INTEGER): number {
  if (typeof field !== "number" || !Number.isSafeInteger(field) || field < low || field > high)
    throw new Malformed("have a number that is out of range");
  // Adding 0 turns -0 into 0.
  return field + 0;
}

function readBoolean(field: unknown): boolean {
  if (typeof field !== "boolean") throw new Malformed("are missing a boolean");
  return field;
}

function text(field: unknown): string {
  if (typeof field !== "string") throw new Malformed("are missing a string");
  if (field.length > 2 * EFFECTS_MAX) throw new Malformed("are too large");
  return field;
}

/** Reads an optional string. JSON encodes a missing array element as null. */
function readOptionalText(field: unknown): string | undefined {
  return field === undefined || field === null ? undefined : text(field);
}

function json(field: unknown): string {
  const raw = text(field);
  // Valid JSON may contain line breaks between tokens, but the kit's realms never write any.
  if (!isJson(raw) || raw.includes("\n")) {
    throw new Malformed("contain invalid JSON, or JSON nested more than " + JSON_DEPTH_MAX + " levels deep");
  }
  return raw;
}

/** Reads the output of `JSON.stringify`, which is valid. Only one with many brackets can be nested too deeply. */
function readStringified(field: unknown): string {
  const raw = text(field);
  return raw.length > 2 * JSON_DEPTH_MAX && countUpToDepth(raw, "{") + countUpToDepth(raw, "[") > JSON_DEPTH_MAX
    ? json(raw)
    : raw;
}

/** Counts a bracket, but stops beyond the limit on depth. That is many times as fast as scanning the text. */
function countUpToDepth(raw: string, bracket: string): number {
  let count = 0;
  for (let at = raw.indexOf(bracket); at >= 0 && count <= JSON_DEPTH_MAX; at = raw.indexOf(bracket, at + 1)) count++;
  return count;
}

function readOneOf<T extends string>(field: unknown, allowed: readonly T[], what: string): T {
  if (!allowed.includes(field as T)) throw new Malformed("have an unknown " + what);
  return field as T;
}

const LEVELS = ["log", "info", "warn", "error", "debug", "doubt"] as const;
const THROWN_KINDS: readonly ThrownHow[] = [
  "throw",
  "rejection",
  "misuse",
  "contract",
  "todo",
  "endless",
  "busy-wait",
  "no-such-method",
  "no-handler",
  "start-index",
  "exit",
  "deadlock",
];

function readThrow(raw: readonly unknown[]): Effect {
  const how = readOneOf(raw[1], THROWN_KINDS, "kind of error");
  const message = text(raw[2]);
  const frames = text(raw[3]);
  if (message.length > 2 * THROWN_TEXT_MAX) throw new Malformed("contain an error whose message is too long");
  if (frames.length > FRAMES_MAX * THROWN_TEXT_MAX) throw new Malformed("contain an error whose stack is too long");
  return ["throw", how, message, frames, readOptionalText(raw[4]), readOptionalText(raw[5])];
}

const CACHED_METHODS_MAX = 64;

export class EffectChecker {
  private readonly methods = new Set<string>();
  private readonly json: (field: unknown) => string;

  /**
   * `replica` and `servers` name the classes that RPCs may call. `servers` is "any" if the program designs its own
   * messages. In a frozen context, only the original `JSON.stringify` can have written a JSON field.
   */
  constructor(
    private readonly replica: string,
    private readonly servers: readonly string[] | "any" = [USUAL_SERVER],
    isFrozen = false,
  ) {
    this.json = isFrozen ? readStringified : json;
  }

  /**
   * Returns copies of the first `count` effects. A malformed effect ends the list with an error that blames the
   * submission.
   */
  check(
    raw: Readonly<Record<number, unknown>>,
    count: number,
    rewrite = (effect: Effect): Effect => effect,
    warn?: (warning: RawWarning) => void,
  ): Effect[] {
    const effects: Effect[] = [];
    try {
      for (let i = 0, size = 0; i < count; i++) {
        const effect = this.readEffect(raw[i]);
        for (let at = 0; at < effect.length; at++) {
          const field = effect[at];
          size += typeof field === "string" ? field.length : 1;
        }
        if (size > 2 * EFFECTS_MAX) throw new Malformed("are too large");
        if (effect[0] === "warning") warn?.(effect);
        else effects.push(rewrite(effect));
      }
    } catch (error) {
      if (!(error instanceof Malformed)) throw error;
      effects.push(misuse(`its requests to the tester ${error.text}`));
    }
    return effects;
  }

  /**
   * Validates one effect. Fields are read by index, because the submission controls the array's iterator and methods.
   */
  private readEffect(list: unknown): Effect | RawWarning {
    if (!Array.isArray(list)) throw new Malformed("can't be read");
    const raw: readonly unknown[] = list;
    switch (raw[0]) {
      case "arm":
        return ["arm", readInteger(raw[1], 1), readDelay(raw[2])];
      case "send":
        return ["send", readInteger(raw[1], 1), readInteger(raw[2], 0), this.readMethod(raw[3]), this.json(raw[4])];
      case "answer":
        return ["answer", readInteger(raw[1], 1), this.json(raw[2])];
      case "disarm":
        return ["disarm", readInteger(raw[1], 1)];
      case "save":
        return ["save", text(raw[1]), readOptionalText(raw[2])];
      case "apply":
        return ["apply", readInteger(raw[1], 1), this.json(raw[2])];
      case "applySnapshot":
        return ["applySnapshot", readInteger(raw[1], 1), readInteger(raw[2], 0), text(raw[3])];
      case "started":
        return ["started", readInteger(raw[1], -1), readInteger(raw[2], -1), readBoolean(raw[3])];
      case "state":
        return ["state", readInteger(raw[1], 0), readBoolean(raw[2])];
      case "log":
        return ["log", readOneOf(raw[1], LEVELS, "level"), text(raw[2])];
      case "throw":
        return readThrow(raw);
      case "done":
        return ["done", readInteger(raw[1], 1), readOptionalText(raw[2])];
      case "warning":
        return ["warning", readOneOf(raw[1], NODE_WARNINGS, "warning"), text(raw[2])];
      default:
        throw new Malformed("are of an unknown kind");
    }
  }

  private readMethod(field: unknown): string {
    const name = text(field);
    if (this.methods.has(name)) return name;
    const servers = this.servers === "any" ? (/^\w+(?=\.)/.exec(name) ?? []) : this.servers;
    if (!isValidMethodName(name, this.replica, servers)) throw new Malformed("call a method with an invalid name");
    if (this.methods.size < CACHED_METHODS_MAX) this.methods.add(name);
    return name;
  }
}
