/** Turns the options `--sandbox` and `--memory` into the sandbox and the limits for child processes. */
import { limitsOf, MEMORY_LIMIT_MB } from "../limits";
import { abilities, missingGuarantees } from "./node-abilities";
import type { Confinement, Sandbox } from "./sandbox";
import { findStrictSandbox, type StrictSandboxResult } from "./self-test";
import { UsageError } from "../../base/usage-error";

/** The allowed range of `--memory`. */
const MEMORY_MIN_MB = 256;
const MEMORY_MAX_MB = 65_536;

/** `notice` says which sandbox `auto` chose, and which guarantees this Node can't give. */
export interface ConfinementChoice {
  confinement: Confinement;
  notice?: string | undefined;
  /** The line of `notice` that is only information, not a warning. */
  routineNotice?: string | undefined;
}

/** @throws UsageError if `strict` is requested but unavailable; there is no silent fallback */
export function chooseConfinement(kind: string, memory?: string): ConfinementChoice {
  const { sandbox, notice: chosen } = chooseSandbox(kind);
  const lacking = kind === "none" ? [] : missingGuarantees(abilities());
  const notice = [...(chosen === undefined ? [] : [chosen]), ...lacking].join("\n") || undefined;
  const routineNotice = sandbox.kind === "strict" ? chosen : undefined;
  return { confinement: { sandbox, limits: limitsOf(parseMemory(memory)) }, notice, routineNotice };
}

export const SANDBOX_KINDS: readonly unknown[] = ["strict", "process", "none", "auto"];

/** @throws UsageError if `--sandbox` has no such value */
export function checkSandboxKind(kind: string): void {
  if (!SANDBOX_KINDS.includes(kind))
    throw new UsageError(`--sandbox takes strict, process, none or auto, not "${kind}".`);
}

/** The self-test starts a child, and watch mode chooses a sandbox in each round. */
let working: StrictSandboxResult | undefined;

function chooseSandbox(kind: string): { sandbox: Sandbox; notice?: string | undefined } {
  checkSandboxKind(kind);
  if (kind === "none" || kind === "process") return { sandbox: { kind } };
  const found = working ?? findStrictSandbox();
  if (kind === "strict" && "missing" in found) {
    throw new UsageError(
      `There is no strict sandbox on this machine: ${found.missing}. Fix that, or use --sandbox process.`,
    );
  }
  if ("sandbox" in found) {
    working = found;
    if (kind === "strict") return { sandbox: found.sandbox };
    return { sandbox: found.sandbox, notice: "Sandbox: strict (bubblewrap, prlimit and Node's permission model)." };
  }
  const notice = `Sandbox: process, best effort (only Node's permission model). A strict sandbox isn't possible here: ${found.missing}.`;
  return { sandbox: { kind: "process" }, notice };
}

/** Parses `--memory`. @throws UsageError */
export function parseMemory(text: string | undefined): number {
  if (text === undefined) return MEMORY_LIMIT_MB;
  const mb = /^\d{1,6}$/.test(text) ? Number(text) : 0;
  if (mb >= MEMORY_MIN_MB && mb <= MEMORY_MAX_MB) return mb;
  throw new UsageError(
    `--memory takes a number of MB for each child process, at least ${MEMORY_MIN_MB} and at most ${MEMORY_MAX_MB}, not "${text}".`,
  );
}
