/**
 * The Node modules that a submission may import, and the globals that few submissions need. The compiler adds this
 * bundle only to programs that use one of them. It runs anew in each boot, with the submission's rights, and uses only
 * a realm's globals. So it follows the simulator's clock and random numbers, and can carry nothing between servers.
 */
import type { NodeGlobal, NodeModule } from "./names";

/** The bundler turns each call into a function that runs its file once, so a boot pays only for what it uses. */
declare const require: <Exports>(path: string) => Exports;

const assertions = () => require<typeof import("./assert")>("./assert");
const aborting = () => require<typeof import("./abort")>("./abort");
const eventClasses = () => require<typeof import("./event")>("./event");
const promises = () => require<typeof import("./timers")>("./timers").timers;

/** `raftlab replay --env` fills in `env`. */
export const process = { env: {} as Record<string, string | undefined> };

export const modules: Record<NodeModule, () => object> = {
  assert: () => assertions().assert,
  "assert/strict": () => assertions().strict,
  crypto: () => require<typeof import("./crypto")>("./crypto").random,
  events: () => require<typeof import("./events")>("./events").events,
  perf_hooks: () => ({ performance }),
  process: () => process,
  timers: () => ({
    setTimeout,
    setInterval,
    setImmediate,
    clearTimeout,
    clearInterval,
    clearImmediate,
    promises: promises(),
  }),
  "timers/promises": promises,
  util: () => require<typeof import("./util")>("./util").createUtil(process.env),
};

export const globals: Record<NodeGlobal, () => object> = {
  AbortController: () => aborting().AbortController,
  AbortSignal: () => aborting().AbortSignal,
  CustomEvent: () => eventClasses().CustomEvent,
  DOMException: () => require<typeof import("./dom-exception")>("./dom-exception").DOMException,
  Event: () => eventClasses().Event,
  EventTarget: () => require<typeof import("./event-target")>("./event-target").EventTarget,
  process: () => process,
};

export { addLastMatch } from "./last-match";
