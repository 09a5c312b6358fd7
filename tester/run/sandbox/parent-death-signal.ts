import { spawnSync } from "node:child_process";
import { system } from "../../base/platform/system";
import { which } from "./which";

/** A generous timeout for probing setpriv. */
const PROBE_LIMIT_MS = 10_000;

let found: readonly string[] | undefined;

/**
 * Returns a command-line prefix that makes the kernel kill the child when this process exits for any reason. It
 * requires Linux and util-linux's setpriv. Otherwise the prefix is empty, and a child exits the next time it reads its
 * pipe.
 */
export function parentDeathSignal(): readonly string[] {
  found ??= find();
  return found;
}

function find(): readonly string[] {
  const setpriv = system.hasNamespaces ? which("setpriv", process.env) : undefined;
  if (setpriv === undefined) return [];
  const line = [setpriv, "--pdeathsig", "KILL", "--"];
  // Probe the option, because BusyBox's setpriv doesn't support it.
  const options = { env: {}, stdio: "ignore", timeout: PROBE_LIMIT_MS } as const;
  const probe = spawnSync(setpriv, [...line.slice(1), setpriv, "--version"], options);
  return probe.status === 0 ? line : [];
}
