/** The environment variables of a Go server. They are the same on every machine, though a replay can add more. */

export const ENVIRONMENT = {
  HOME: "/home/student",
  PWD: "/home/student/labs/src/raft",
  TMPDIR: "/tmp",
  USER: "student",
} as const;

/** Environment variables by name. */
export type Variables = Readonly<Record<string, string>>;

/** Returns `NAME=value` for each variable. */
export function environmentWith(added: Variables = {}): string[] {
  return Object.entries({ ...ENVIRONMENT, ...added }).map(([name, value]) => `${name}=${value}`);
}
