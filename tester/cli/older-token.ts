/** Stands a stored counterexample in for a generated run that only an older release can repeat. */
import { line } from "../base/text/shown";
import { parseToken } from "../course/token";
import { parseEdits } from "../engine/trace/edit";
import { whyUnrepeatable } from "../extra-runs/versions";
import { loadSavedFailure } from "./saved-failure";
import { sayToStderr } from "./say";

/** Returns undefined for a run that this version plays, and for a damaged token, which its command reports. */
export function whyTokenIsUnrepeatable(token: string): string | undefined {
  const run = parseToken(token);
  try {
    return run && whyUnrepeatable(run.scenario, parseEdits(run.edits), token);
  } catch {
    return undefined;
  }
}

/** Returns the token, or else the counterexample that was stored with it, and says so. */
export function orItsCounterexample(token: string, findStored: () => string | undefined): string {
  const stored = whyTokenIsUnrepeatable(token) && findStored();
  if (!stored || whyTokenIsUnrepeatable(stored)) return token;
  sayToStderr(line`This run comes from an older raftlab, so its stored counterexample is played.`);
  return stored;
}

/** Like {@link orItsCounterexample}, for a failure that a student's command has saved. */
export function orSavedCounterexample(token: string, impl: string): string {
  return orItsCounterexample(token, () => loadSavedFailure(impl, token)?.smaller);
}
