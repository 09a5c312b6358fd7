/**
 * Validates the arguments that a student's scenario passes to `cluster` and `demands`, since the file isn't
 * type-checked.
 */
import type { ScenarioContext } from "../../course/scenario";
import type { Cluster } from "../../engine/cluster/verbs";

/** For each method, the number of leading arguments that must be servers. */
const SERVER_ARGUMENT_COUNTS: Readonly<Record<string, number>> = {
  pause: 1,
  resume: 1,
  server: 1,
  snapshot: 1,
  keeps: 1,
  tryAt: 1,
  restart: Infinity,
  kill: Infinity,
  except: Infinity,
};
/** The same for the methods that also accept clerks. */
const NODE_ARGUMENT_COUNTS: Readonly<Record<string, number>> = {
  crash: 1,
  crashWithin: 1,
  disconnect: Infinity,
  reconnect: Infinity,
  cut: Infinity,
  mend: Infinity,
};

/** The position of each method's duration argument. */
const DURATION_POSITIONS: Readonly<Record<string, number>> = {
  sleep: 0,
  waitUpTo: 0,
  calm: 0,
  keeps: 1,
  noLeader: 1,
  notApplied: 1,
  notCommitted: 1,
  reach: 2,
};

function isBelow(value: unknown, limit: number): boolean {
  return typeof value === "number" && value >= 0 && value < limit;
}

function formatValue(value: unknown): string {
  return typeof value === "number" ? String(value) : (JSON.stringify(value) ?? "undefined");
}

/** Describes what is wrong with the arguments, completing a sentence that starts with the method's name. */
function findArgumentError(method: string, args: readonly unknown[], { size }: Cluster): string | undefined {
  if (args.flat().some((each) => each instanceof Promise))
    return "got a promise. Put await before the call that this value came from";
  const nodes = method === "partition" ? args.flat() : args.slice(0, NODE_ARGUMENT_COUNTS[method] ?? 0);
  const invalid = [
    ...args.slice(0, SERVER_ARGUMENT_COUNTS[method] ?? 0).filter((id) => !Number.isInteger(id) || !isBelow(id, size)),
    ...nodes.filter((id) => !Number.isInteger(id) || !isBelow(id, Infinity)),
  ];
  if (invalid.length > 0) return `got ${formatValue(invalid[0])}, but the servers are numbered 0 to ${size - 1}`;
  if (method === "notApplied" && !Array.isArray(args[0])) return "needs a list of commands";
  if (method === "that" && typeof args[0] === "function") return "needs true or false, but got a function";
  if (method === "that" && typeof args[1] !== "string") return "needs a string that describes what you expect";
  if (Object.hasOwn(DURATION_POSITIONS, method) && !isBelow(args[DURATION_POSITIONS[method]], Infinity))
    return `needs a number of milliseconds, but got ${formatValue(args[DURATION_POSITIONS[method]])}`;
  return undefined;
}

function addChecks<T extends object>(name: string, target: T, cluster: Cluster, onPromise: () => void): T {
  return new Proxy(target, {
    get(_, key) {
      const member = Reflect.get(target, key) as unknown;
      if (typeof member !== "function" || typeof key === "symbol") return member;
      return (...args: unknown[]): unknown => {
        const problem = findArgumentError(key, args, cluster);
        if (problem !== undefined) throw new Error(`${name}.${key} ${problem}.`);
        const result: unknown = Reflect.apply(member, target, args);
        if (result instanceof Promise) onPromise();
        return result;
      };
    },
  });
}

/**
 * Wraps a scenario's context with argument checks. It adds no `await`, so the trace is unchanged.
 *
 * @param onPromise called during each call that returns a promise
 */
export function withArgumentChecks(context: ScenarioContext, onPromise: () => void): ScenarioContext {
  const { cluster, demands } = context;
  return {
    ...context,
    cluster: addChecks("cluster", cluster, cluster, onPromise),
    demands: addChecks("demands", demands, cluster, onPromise),
  };
}
