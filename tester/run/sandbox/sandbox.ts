import { limitsOf, MEMORY_LIMIT_MB, type Limits } from "../limits";

/** The paths of the Linux commands that the strict sandbox uses. */
export interface Tools {
  bwrap: string;
  prlimit: string;
  /** Drops root privileges before anything else starts. Absent unless we run as root. */
  setpriv?: string;
}

/**
 * The isolation of a child that handles student code, in addition to its realm and its empty environment:
 *
 * - `none`: nothing. For the user's own code.
 * - `process`: Node's permission model. The child can read the kit's files, but can't write files or start processes.
 * - `strict`: the same, plus separate Linux namespaces (bubblewrap) and kernel limits (prlimit).
 */
export type Sandbox = { kind: "none" | "process" } | { kind: "strict"; tools: Tools };

/** The sandbox and limits of child processes. They don't affect a run's trace. */
export interface Confinement {
  sandbox: Sandbox;
  limits: Limits;
}

export const UNCONFINED: Confinement = { sandbox: { kind: "none" }, limits: limitsOf(MEMORY_LIMIT_MB) };

let fallback = UNCONFINED;

/** Returns the confinement of a child for which none was chosen. Most commands run the user's own code. */
export function defaultConfinement(): Confinement {
  return fallback;
}

/** Confines all further children of this process. A command calls it if all that it runs is somebody else's code. */
export function confineByDefault(confinement: Confinement): void {
  fallback = confinement;
}
