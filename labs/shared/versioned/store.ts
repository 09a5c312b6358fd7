/** Lab 1A's server class, for service definitions. The sharded store also uses it to hold the configuration. */

export const STORE = { file: "versioned/store.ts", className: "Store", isPlain: true } as const;
