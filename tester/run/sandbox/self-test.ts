import { existsSync, readFileSync } from "node:fs";
import { system } from "../../base/platform/system";
import { kitRoot } from "../../base/kit-root";
import { limitsOf, MEMORY_LIMIT_MB } from "../limits";
import { which } from "./which";
import { runCommand } from "./child-command";
import { buildChildLaunch } from "./launch";
import { runToEnd } from "./process-group";
import type { Sandbox, Tools } from "./sandbox";

/** The strict sandbox, or a clause that says why it is unavailable: `bubblewrap (bwrap) is not installed`. */
export type StrictSandboxResult = { sandbox: Sandbox & { kind: "strict" } } | { missing: string };

const SELF_TEST_LIMIT_MS = 60_000;

function findTools(): Tools | { missing: string } {
  if (!system.hasNamespaces) return { missing: "it requires Linux" };
  const [bwrap, prlimit, setpriv] = ["bwrap", "prlimit", "setpriv"].map((name) => which(name, process.env));
  if (bwrap === undefined) return { missing: "bubblewrap (bwrap) is not installed" };
  if (prlimit === undefined) return { missing: "prlimit (util-linux) is not installed" };
  if (process.getuid!() !== 0) return { bwrap, prlimit };
  return setpriv === undefined ? { missing: "setpriv (util-linux) is not installed" } : { bwrap, prlimit, setpriv };
}

const RESTRICTION = "apparmor_restrict_unprivileged_userns";

/** Returns a sentence to append, if the kernel restricts user namespaces as Ubuntu's does since 24.04. */
export function appArmorAdvice(setting = `/proc/sys/kernel/${RESTRICTION}`): string {
  if (!existsSync(setting) || readFileSync(setting, "utf8").trim() !== "1") return "";
  return ". AppArmor restricts user namespaces here: allow them to bwrap with the profile in docs/reference/systems.md";
}

/** Finds the sandbox tools, and tests them by starting the same kind of child that grading uses. */
export function findStrictSandbox(): StrictSandboxResult {
  const tools = findTools();
  if ("missing" in tools) return tools;
  const sandbox = { kind: "strict", tools } as const;
  const command = runCommand(kitRoot(), ["self-test"], limitsOf(MEMORY_LIMIT_MB));
  const { code, error, stderrText } = runToEnd(buildChildLaunch(command, sandbox), SELF_TEST_LIMIT_MS);
  if (code === 0) return { sandbox };
  const why = stderrText.trim().split("\n")[0] || error || `exit code ${code}`;
  return { missing: `it doesn't work on this machine (${why})${appArmorAdvice()}` };
}
