/** The names of Node's modules and globals that main.ts supplies. tester/realm/ declares their types. */

export const NODE_MODULES = [
  "assert",
  "assert/strict",
  "crypto",
  "events",
  "perf_hooks",
  "process",
  "timers",
  "timers/promises",
  "util",
] as const;

export type NodeModule = (typeof NODE_MODULES)[number];

/** Every way to write these names in an import. */
export const NODE_SPECIFIERS: readonly string[] = NODE_MODULES.flatMap((name) => [name, `node:${name}`]);

/** The globals that no realm has until a program names them. */
export const NODE_GLOBALS = [
  "AbortController",
  "AbortSignal",
  "CustomEvent",
  "DOMException",
  "Event",
  "EventTarget",
  "process",
] as const;

export type NodeGlobal = (typeof NODE_GLOBALS)[number];

/** The variable in which the bundle of main.ts leaves its exports. */
export const NODE_BUNDLE = "$raftlabNode";

export function withoutPrefix(specifier: string): string {
  return specifier.replace(/^node:/, "");
}
