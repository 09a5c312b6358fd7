import { spawnSync } from "node:child_process";
import { system } from "../../base/platform/system";
import { commandIn } from "./command-in";

/** Far more than a command that does nothing takes, ms. */
const PROBE_LIMIT_MS = 10_000;

let found: readonly string[] | undefined;

/**
 * The beginning of a command line that ties what follows to this process: the kernel ends it when we are gone, however
 * that came. Linux alone has such a thing; elsewhere, and without util-linux's setpriv, it is empty, and a child ends when
 * it next looks at its pipe.
 */
export function lifeline(): readonly string[] {
  found ??= find();
  return found;
}

function find(): readonly string[] {
  const setpriv = system.hasNamespaces ? commandIn("setpriv", process.env) : undefined;
  if (setpriv === undefined) return [];
  const line = [setpriv, "--pdeathsig", "KILL", "--"];
  // busybox has a setpriv too, which doesn't know the option.
  const options = { env: {}, stdio: "ignore", timeout: PROBE_LIMIT_MS } as const;
  const probe = spawnSync(setpriv, [...line.slice(1), setpriv, "--version"], options);
  return probe.status === 0 ? line : [];
}
