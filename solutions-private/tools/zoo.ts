/** Runs the hostile programs in every sandbox. */
import { inTurn, runSuites, say } from "./commands";

export function runZoo(): number {
  return inTurn(["none", "process", "strict"], (sandbox) => {
    say(`Sandbox ${sandbox}`);
    return runSuites("hostile/zoo\\.", { SANDBOX: sandbox });
  });
}
