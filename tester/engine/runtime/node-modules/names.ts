/** The names of the Node modules that a submission may import. tester/realm/node-modules.d.ts declares their types. */

export const NODE_MODULES = ["assert", "assert/strict", "crypto", "events", "timers/promises"] as const;

export type NodeModule = (typeof NODE_MODULES)[number];

/** Every way to write these names in an import. */
export const NODE_SPECIFIERS: readonly string[] = NODE_MODULES.flatMap((name) => [name, `node:${name}`]);

/** The variable in which the bundle of main.ts leaves its exports. */
export const NODE_BUNDLE = "$raftlabNode";

export function withoutPrefix(specifier: string): string {
  return specifier.replace(/^node:/, "");
}
