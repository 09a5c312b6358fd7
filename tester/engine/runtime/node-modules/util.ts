/**
 * Implements the parts of `node:util` that need no system. Node's own `inspect` exists as a package, but that needs
 * `eval` and `Atomics`, and copies every built-in when it loads.
 */
import { format, inspectWith } from "../inside/format";
import { lacksOption, refuseOtherOptions } from "../inside/options";
import { isDeepStrictEqual } from "./deep-equal";
import { wrongType } from "./errors";
import { ONCE_AND_UNSTOPPABLE } from "./event-target";
import { timers } from "./timers";

type Callable = (this: unknown, ...args: unknown[]) => unknown;

/** Node's default `depth` is 2. */
const INSPECTED_LEVELS = 3;

const CUSTOM = Symbol.for("nodejs.util.promisify.custom");

function promisify(original: Callable & { [CUSTOM]?: unknown }): unknown {
  if (typeof original !== "function") throw wrongType("original", "a function");
  if ((original as unknown) === setTimeout) return timers.setTimeout;
  if ((original as unknown) === setImmediate) return timers.setImmediate;
  return (
    original[CUSTOM] ??
    function (this: unknown, ...args: unknown[]): Promise<unknown> {
      return new Promise((resolve, reject) => {
        original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
      });
    }
  );
}

/** A server doesn't print to a terminal, and then Node adds no styles either. */
function styleText(_style: unknown, text: unknown, options?: { validateStream?: boolean }): string {
  if (typeof text !== "string") throw wrongType("text", "a string");
  if (options?.validateStream === false) throw lacksOption("styleText", "validateStream");
  refuseOtherOptions("styleText", options, ["validateStream"]);
  return text;
}

/** @param sections the value of `NODE_DEBUG`, such as `raft,kv*` */
function debuglog(section: string, sections = ""): unknown {
  const patterns = sections.split(",").map((each) => each.split("*").map(RegExp.escape).join(".*"));
  const enabled = new RegExp(`^(${patterns.join("|")})$`, "i").test(section);
  const log = (...args: unknown[]): void => {
    if (enabled) console.error(`${section.toUpperCase()}: ${format(args)}`);
  };
  return Object.assign(log, { enabled });
}

async function aborted(signal: AbortSignal): Promise<unknown> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => signal.addEventListener("abort", resolve, ONCE_AND_UNSTOPPABLE));
}

export function createUtil(env: Readonly<Record<string, string | undefined>>): object {
  return {
    aborted,
    debuglog: (section: string) => debuglog(section, env["NODE_DEBUG"]),
    format: (...args: unknown[]) => format(args),
    inspect: (value: unknown, options?: unknown) => inspectWith("inspect", value, options, INSPECTED_LEVELS),
    isDeepStrictEqual,
    promisify,
    styleText,
    TextDecoder,
    TextEncoder,
  };
}
