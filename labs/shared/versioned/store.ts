/** The server class of Lab 1A's store, for service definitions. The sharded store keeps its configuration in one. */

export const STORE = { file: "versioned/store.ts", className: "Store", isPlain: true } as const;
