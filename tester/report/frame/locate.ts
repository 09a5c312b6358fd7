/** Chooses the one line of a submission that a failure's code frame marks. */
import { placeIn } from "../../engine/trace/event";
import type { RunReport } from "../../explain/run-report";
import type { Broken, Diagnosis, Fact } from "../../explain/diagnosis";
import { protocolIn } from "../../protocols/protocols";
import { firstBlocked, isDeadlock, lastStall } from "../stuck/held-threads";
import { freshInstall, LAW_LEADS, RULE_LEADS } from "./raft-leads";
import { Search, type Hit, type Recording } from "./search";
import { SERVICE_FACT_LEADS, SERVICE_LAW_LEADS, SERVICE_RULE_LEADS } from "./service-leads";

const BY_RULE = new Map(Object.entries({ ...RULE_LEADS, ...SERVICE_RULE_LEADS }));
const BY_LAW = new Map(Object.entries({ ...LAW_LEADS, ...SERVICE_LAW_LEADS }));

/** A missing value in a function this short usually comes from its arguments, unless it has a loop. */
const ACCESSOR_LINES = 5;

/**
 * Follows the strongest lead: a certain rule, then a stack, then facts and guesses, and last the law.
 *
 * @param stuck the line at which the run is stuck, if it is
 */
export function locate(report: RunReport, recording: Recording, stuck?: Hit): Hit | undefined {
  const { run, diagnosis, failure } = report;
  const { what, servers, n, frames } = run.violation!;
  const atEnd = new Search(recording, { nodes: servers, at: [n] });
  const { origin } = failure!;
  if (isDeadlock(run.violation!)) return firstBlocked(recording, run.violation!);
  if (frames.length > 0 && !origin?.isCertain && !isRetryStorm(diagnosis)) return thrownAt(atEnd, frames, what);
  if (protocolIn(recording.events).name !== "raft" || diagnosis === undefined) return stuck;
  return diagnosedAt(report, atEnd, stuck);
}

function diagnosedAt({ run, diagnosis, failure }: RunReport, atEnd: Search, stuck: Hit | undefined): Hit | undefined {
  const [{ law, n }, { origin }, recording] = [run.violation!, failure!, atEnd.run];
  if (run.stalls) return stalledAt(origin?.isCertain ? diagnosis!.broken[0] : undefined, run.stalls, recording);
  const fact = origin?.isCertain ? undefined : serviceFactOf(diagnosis!);
  if (fact !== undefined)
    return SERVICE_FACT_LEADS[fact.kind](new Search(recording, { ...fact, nodes: fact.nodes ?? [], at: [n] }));
  if (origin === undefined) return stuck ?? BY_LAW.get(law)?.(atEnd, run.violation!);
  const [broken] = diagnosis!.broken;
  return brokenAt(broken, recording, stuck) ?? (origin.isCertain ? turnOf(broken, recording) : undefined);
}

function stalledAt(certain: Broken | undefined, story: readonly string[], recording: Recording): Hit | undefined {
  return (certain && brokenAt(certain, recording, undefined)) ?? lastStall(recording, story);
}

/** Without a better lead, shows how the turn began in which a rule was certainly broken. */
function turnOf({ servers, n }: Broken, recording: Recording): Hit | undefined {
  return new Search(recording, { nodes: servers, at: [n] }).here("anything");
}

function serviceFactOf({ facts = [] }: Diagnosis): Fact | undefined {
  return Object.keys(SERVICE_FACT_LEADS)
    .flatMap((kind) => facts.find((each) => each.kind === kind) ?? [])
    .at(0);
}

/** In a storm of rejected requests, the line that exceeded the budget says little. */
function isRetryStorm(diagnosis: RunReport["diagnosis"]): boolean {
  return diagnosis?.facts?.some(({ kind }) => kind === "refusals") === true;
}

/** If a rule leads nowhere, the place where the run is stuck is the next best thing. */
function brokenAt(broken: Broken, recording: Recording, stuck: Hit | undefined): Hit | undefined {
  const { rule, variant, servers, n, ranAt = [n] } = broken;
  const hit = BY_RULE.get(rule)?.(new Search(recording, { variant, nodes: servers, at: ranAt }));
  return hit ?? stuck;
}

function hitAt(search: Search, frame: string | undefined, note: string): Hit | undefined {
  const [file, number, column] = placeIn([frame ?? ""])?.split(":") ?? [];
  const { turn, lead } = search;
  const line =
    turn && search.run.lines.linesOf(turn).find((each) => each.file === file && each.line === Number(number));
  return (
    line && {
      line,
      turn,
      n: lead.at[0],
      above: search.event?.kind === "overrun" ? 0.3 : 0.65,
      column: column === undefined ? undefined : Number(column),
      note,
    }
  );
}

function thrownAt(search: Search, frames: readonly string[], message: string): Hit | undefined {
  // These are V8's words for reading a property of a missing value, and other languages' for a missing element.
  const isMissing = /of undefined|out of range/.test(message);
  const inner = hitAt(search, frames[0], "the run stopped here");
  const body = search.bodyOf(inner);
  const isAccessor = isMissing && body.split("\n").length <= ACCESSOR_LINES && !/\b(for|while)\b/.test(body);
  const hit = (isAccessor ? hitAt(search, frames[1], "the run stopped in this call") : undefined) ?? inner;
  return (hit !== undefined && isMissing ? missingEntry(search, hit) : undefined) ?? hit;
}

/** A missing log entry may be the fault of the code that last moved nextIndex, the commit index or the log's start. */
function missingEntry(search: Search, hit: Hit): Hit | undefined {
  const isApplying = /appl/i.test(hit.line.text + hit.line.within.name);
  const hasSnapshot = search.past().some((event) => event.kind === "save" && !!event.snapshot);
  const values = search.run.lines.valuesOf(hit.turn, hit.line);
  if (values.some(({ text, value }) => /prev|next/i.test(text) && value.startsWith("-")))
    return search.latest("backsUp");
  if (!hasSnapshot) return (isApplying ? search.latest("copiesCommit") : undefined) ?? hit;
  const usesOffset = /included|base|offset|snap|\w\(.*\)[\].]/i.test(hit.line.text);
  const install = freshInstall(search);
  if (!isApplying) return install?.turn === hit.turn ? { ...install, above: 0.5 } : search.here("choosesSnapshot");
  if (!usesOffset) return hit;
  const boot = search.back("boot");
  return install ?? (boot.lead.at[0] > search.back("apply").lead.at[0] ? boot.here("decodes") : undefined);
}
