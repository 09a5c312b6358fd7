/** The operations of a versioned store: their declarations for a service, and their result types. */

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
