/**
 * Adds advice to a diagnosis: which passage of which lab part's README teaches the broken rule, and which earlier lab
 * part's tests can show the mistake.
 */
import { wholeLabOf } from "../base/whole-lab";
import { defaultProtocol, labPart, labsAbout } from "../course/registry";
import type { TraceEvent } from "../engine/trace/event";
import { parseVoterChange } from "../engine/trace/voters";
import { protocolIn } from "../protocols/protocols";
import type { Diagnosis, Explanation } from "./diagnosis";
import type { RuleName } from "./raft/rule";
import { describePassage } from "./wording/passages";

function findTeachingLab(rule: string, protocol: string): string | undefined {
  return labsAbout(protocol).find((lab) => labPart(lab).teaches[rule] !== undefined);
}

/**
 * Returns the README passage that explains a rule, such as `labs/2b/README.md, "Hints", 7`, or `""` if there is none.
 */
export function readAgainFor(rule = "", protocol = defaultProtocol()): string {
  const lab = findTeachingLab(rule, protocol);
  if (lab === undefined) return "";
  return describePassage(lab, labPart(lab).teaches[rule]);
}

/**
 * Returns the passage to read again, and the earlier lab part whose tests can show the first mistake. A lab part
 * doesn't qualify if the run had already used something that its tests lack: a restart, a snapshot or a change of
 * voters.
 */
export function adviceFor(
  { broken, layer }: Explanation,
  events: readonly TraceEvent[],
): Pick<Diagnosis, "readAgain" | "earlierLab"> {
  const [run] = events;
  const first = broken.at(0);
  if (run.kind !== "run" || run.facts.hasOwnHandout || first === undefined) return { readAgain: "" };
  const past = events.slice(0, first.n);
  const isChange = (event: TraceEvent) => event.kind === "start" && parseVoterChange(event.command) !== undefined;
  if (run.facts.changesVoters && past.some(isChange)) return { readAgain: "" };
  const { name } = protocolIn(events);
  const readAgain = readAgainFor(first.rule, name);
  // The lab part must teach the broken rule, and also whatever the run used before the mistake. So take the latest of
  // those parts.
  const needs = [first.rule, ...past.flatMap(ruleBehind)];
  const teachingLabs = [...new Set(needs)].map((rule) => findTeachingLab(rule, name));
  // A handout may lack one of them. The tests of its other parts then can't show the mistake.
  if (teachingLabs.includes(undefined)) return { readAgain };
  const lab = labsAbout(name).findLast((each) => teachingLabs.includes(each));
  const needsNoEarlierLab = first.isHint === true || layer !== undefined || readAgain === "";
  return needsNoEarlierLab || wholeLabOf(lab!) === wholeLabOf(run.lab) ? { readAgain } : { readAgain, earlierLab: lab };
}

/** Returns a rule of the lab part that introduces this kind of event. */
function ruleBehind(event: TraceEvent): RuleName[] {
  if (event.kind === "save" && event.snapshot) return ["snapshot-saved-with-its-state"];
  return event.kind === "boot" && event.incarnation > 1 ? ["restored-as-saved"] : [];
}
