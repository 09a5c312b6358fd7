/** A versioned store's classes and operations, for service definitions, and the types of its results. */

export type GetResult = { status: "OK"; value: string; version: number } | { status: "ErrNoKey" };

export type PutResult = "OK" | "ErrNoKey" | "ErrVersion" | "ErrMaybe";

export const OPERATIONS = {
  get: {
    takes: { key: "string" },
    returns: '{ status: "OK"; value: string; version: number } | { status: "ErrNoKey" }',
  },
  put: {
    takes: { key: "string", value: "string", version: "number" },
    returns: '"OK" | "ErrNoKey" | "ErrVersion" | "ErrMaybe"',
    isWrite: true,
  },
};

/**
 * Returns the version from a get's result. That is 0 if the key is missing, or if shrinking removed the get from the
 * run.
 */
export function versionIn(result: GetResult | null): number {
  return result?.status === "OK" ? result.version : 0;
}

/** Lab 1A's server class. The sharded store also uses it to hold the configuration. */
export const STORE = { file: "versioned/store.ts", className: "Store", isPlain: true } as const;

/**
 * The settings that the services of Labs 1A and 1B share: one server and its clerk.
 *
 * The network never delivers a put twice. A rule for which copy may reply wouldn't be enough, because a late copy could
 * still write after a refusal.
 */
export const SINGLE_STORE = {
  server: STORE,
  clerk: { file: "versioned/clerk.ts", className: "StoreClerk" },
  operations: OPERATIONS,
  neverTwice: ["Store.put"],
};
