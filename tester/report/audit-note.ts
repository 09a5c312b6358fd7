/**
 * Writes the sentence that tells a student that a failed run was an audit, and which faults it had. An audit is an
 * extra run that replays a passing run up to some event, and then injects new faults.
 */
import { line, listed, shown, type Shown } from "../base/text/shown";
import { findScenario } from "../course/registry";
import type { Scenario } from "../course/scenario";
import { Edits } from "../engine/trace/edits";
import { nameOf, secondsOf } from "../engine/trace/event";
import { parseEdits, type ContinuationAudit } from "../engine/trace/edit";
import { THREAD } from "../engine/trace/stalls";
import { isEndedFromOutside } from "../run/child/runaway";
import type { RunOutcome } from "../run/outcome";
import { storyNamed } from "../stories/library";

const LOSS_OF_A_GROUP = "cut power to one group and restarted a bare majority first";
const STALLS_OF_A_LONE_SERVER = `sent overlapping requests while it could delay ${THREAD}s`;

/** Returns undefined for a run that isn't an audit, or that failed before its audit began. */
export function auditNote(outcome: RunOutcome): Shown | undefined {
  const { lab, scenario, edits, auditedAtUs, stats } = outcome;
  // A run whose process was killed has no `auditedAtUs`, even if it was an audit.
  if (auditedAtUs === undefined && !isEndedFromOutside(outcome)) return undefined;
  const edited = new Edits(parseEdits(edits));
  const powerCut = edited.last("powerCut");
  const audit = edited.last("isolation", "continuation") ?? powerCut;
  if (audit === undefined) return undefined;
  const test = findScenario(lab, scenario);
  const from = auditedAtUs === undefined ? line`` : line`from ${secondsOf(auditedAtUs)}, `;
  const opening = line`This is an extra run: ${from}the tester`;
  // The summaries say what the audit planned. A server may not have behaved as the plan needs, so the sentence hedges.
  if (audit.kind === "continuation")
    return line`${opening} ${lastActions(audit, test, powerCut !== undefined)}, as far as the run allowed.`;
  const who = listed(audit.members.map((id) => nameOf(id, stats.servers || Infinity)));
  return line`${opening} ${actionOf(edited, who, test?.groups !== undefined)}.`;
}

/**
 * Describes only an audit's last two kinds of fault, so that they fit one sentence. The story "silence" adds no fault,
 * so it is mentioned only if there is no other.
 */
function lastActions({ names }: ContinuationAudit, test: Scenario | undefined, hasPowerCut: boolean): Shown {
  const faults = names.filter((name, i) => name !== "silence" && i === names.lastIndexOf(name));
  const actions = [
    ...(faults.length > 0 ? faults : names).map((name) => summaryOf(name, test)),
    ...(hasPowerCut ? ["cut the power"] : []),
  ];
  return shown(`${actions.slice(-2).join(", and later ")}${actions.length > 2 ? ", among other faults" : ""}`);
}

function summaryOf(name: string, test: Scenario | undefined): string {
  if (name === "loss" && test?.groups !== undefined) return LOSS_OF_A_GROUP;
  if (name === "stalls" && test?.abilities?.race !== undefined) return STALLS_OF_A_LONE_SERVER;
  return storyNamed(name).summary;
}

function actionOf(edited: Edits, who: Shown, hasGroups: boolean): Shown {
  if (hasGroups) return line`cut power to one group and restarted ${who}`;
  if (!edited.last("isolation")) return line`cut power to all servers and restarted ${who} first`;
  if (!edited.last("powerCut")) return line`let only ${who} continue`;
  return line`let only ${who} continue, and later cut power to all servers`;
}
