/**
 * Writes the sentence that tells a student that a failed run was an audit, and which faults it had. An audit is an
 * extra run that replays a passing run up to some event, and then injects new faults.
 */
import { line, listed, shown, type Shown } from "../base/text/shown";
import { findScenario } from "../course/registry";
import type { Scenario } from "../course/scenario";
import { Edits } from "../engine/trace/edits";
import { nameOf, formatSeconds } from "../engine/trace/event";
import { parseEdits, type ContinuationAudit } from "../engine/trace/edit";
import { THREAD } from "../engine/trace/stalls";
import { isEndedFromOutside } from "../run/child/runaway";
import type { RunOutcome } from "../run/outcome";
import { storyNamed } from "../extra-runs/audits/stories/library";

const GROUP_LOSS_SUMMARY = "cut power to one group and restarted a bare majority first";
const SINGLE_SERVER_STALLS_SUMMARY = `sent overlapping requests while it could delay ${THREAD}s`;

/**
 * Returns a sentence such as "This is an extra run: from 1.200 s, the tester let only S0 and S1 continue."
 *
 * The audit is read from the run's edits, the changes to a run that its token lists. An "isolation" edit lets only some
 * servers continue, a "powerCut" crashes servers and restarts some of them first, and a "continuation" plays stories.
 * Returns undefined for a run that isn't an audit, or that failed before its audit began.
 */
export function describeAudit(outcome: RunOutcome): Shown | undefined {
  const { lab, scenario, edits, auditedAtUs, stats } = outcome;
  // A run whose process was killed has no `auditedAtUs`, even if it was an audit.
  if (auditedAtUs === undefined && !isEndedFromOutside(outcome)) return undefined;
  const runEdits = new Edits(parseEdits(edits));
  const powerCut = runEdits.last("powerCut");
  const audit = runEdits.last("isolation", "continuation") ?? powerCut;
  if (audit === undefined) return undefined;
  const test = findScenario(lab, scenario);
  const from = auditedAtUs === undefined ? line`` : line`from ${formatSeconds(auditedAtUs)}, `;
  const opening = line`This is an extra run: ${from}the tester`;
  // The summaries say what the audit planned. A server may not have behaved as the plan needs, so the sentence hedges.
  if (audit.kind === "continuation")
    return line`${opening} ${describeLastFaults(audit, test, powerCut !== undefined)}, as far as the run allowed.`;
  const members = listed(audit.members.map((id) => nameOf(id, stats.servers || Infinity)));
  return line`${opening} ${describeIsolationOrPowerCut(runEdits, members, test?.groups !== undefined)}.`;
}

/**
 * Describes only an audit's last two kinds of fault, so that they fit one sentence. The story "silence" adds no fault,
 * so it is mentioned only if there is no other.
 */
function describeLastFaults({ names }: ContinuationAudit, scenario: Scenario | undefined, hasPowerCut: boolean): Shown {
  const faults = names.filter((name, i) => name !== "silence" && i === names.lastIndexOf(name));
  const actions = [
    ...(faults.length > 0 ? faults : names).map((name) => describeFaultStory(name, scenario)),
    ...(hasPowerCut ? ["cut the power"] : []),
  ];
  return shown(`${actions.slice(-2).join(", and later ")}${actions.length > 2 ? ", among other faults" : ""}`);
}

/**
 * Returns what a story does, as a phrase that follows "the tester". Two stories need other words in a scenario with
 * replica groups or with racing requests.
 */
function describeFaultStory(name: string, scenario: Scenario | undefined): string {
  if (name === "loss" && scenario?.groups !== undefined) return GROUP_LOSS_SUMMARY;
  if (name === "stalls" && scenario?.abilities?.race !== undefined) return SINGLE_SERVER_STALLS_SUMMARY;
  return storyNamed(name).summary;
}

function describeIsolationOrPowerCut(runEdits: Edits, members: Shown, hasGroups: boolean): Shown {
  if (hasGroups) return line`cut power to one group and restarted ${members}`;
  if (!runEdits.last("isolation")) return line`cut power to all servers and restarted ${members} first`;
  if (!runEdits.last("powerCut")) return line`let only ${members} continue`;
  return line`let only ${members} continue, and later cut power to all servers`;
}
