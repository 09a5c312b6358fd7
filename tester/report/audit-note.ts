/** Tells a student that a failed run was an audit (a passing run that the tester extended with faults), and lists the faults. */
import { line, listed, shown, type Shown } from "../base/text/shown";
import { findScenario } from "../course/registry";
import { parseEdits, type Sequel } from "../engine/trace/edit";
import { Edits } from "../engine/trace/edits";
import { nameOf, secondsOf } from "../engine/trace/event";
import { CONTINUATIONS } from "../run/continuation/continuations";
import type { RunOutcome } from "../run/outcome";

const LOSS_OF_A_GROUP = "cut power to one group and restarted a bare majority first";

/** Returns undefined for a run that isn't an audit, or that failed before its audit began. */
export function auditNote({ lab, scenario, edits, auditedAtUs, stats }: RunOutcome): Shown | undefined {
  if (auditedAtUs === undefined) return undefined;
  const edited = new Edits(parseEdits(edits));
  const powerCut = edited.last("powerCut");
  const audit = edited.last("isolation", "sequel") ?? powerCut;
  if (audit === undefined) return undefined;
  const hasGroups = findScenario(lab, scenario)?.groups !== undefined;
  const opening = line`This run is an audit: from ${secondsOf(auditedAtUs)}, the tester`;
  if (audit.kind === "sequel") return line`${opening} ${lastDeeds(audit, hasGroups, powerCut !== undefined)}.`;
  const who = listed(audit.members.map((id) => nameOf(id, stats.servers)));
  return line`${opening} ${deedOf(edited, who, hasGroups)}.`;
}

/** Describes the last two steps of a sequel, to fit one sentence. A silence adds no fault, so it is mentioned only alone. */
function lastDeeds({ names }: Sequel, hasGroups: boolean, hasPowerCut: boolean): Shown {
  const faults = names.filter((name) => name !== "silence");
  const deeds = [
    ...(faults.length > 0 ? faults : names).map((name) =>
      hasGroups && name === "loss" ? LOSS_OF_A_GROUP : CONTINUATIONS[name].summary,
    ),
    ...(hasPowerCut ? ["cut the power"] : []),
  ];
  return shown(`${deeds.slice(-2).join(", and later ")}${deeds.length > 2 ? ", among other faults" : ""}`);
}

function deedOf(edited: Edits, who: Shown, hasGroups: boolean): Shown {
  if (hasGroups) return line`cut power to one group and restarted ${who}`;
  if (!edited.last("isolation")) return line`cut power to all servers and restarted ${who} first`;
  if (!edited.last("powerCut")) return line`let only ${who} continue`;
  return line`let only ${who} continue, and later cut power to all servers`;
}
