/**
 * Turns a run and its diagnosis into the texts of a `Failure`. `Shown` is text that is safe to print, made with
 * `shown()` or the `line` template. An empty `line` leaves a field out of the report.
 */
import { counted } from "../../base/text/counted";
import { escapeDeep } from "../../base/text/displayed";
import { joinShown, line, listed, shown, shownLine, type Shown } from "../../base/text/shown";
import { nameOf, formatSeconds } from "../../engine/trace/event";
import { dialects } from "../../protocols/protocols";
import type { RunOutcome } from "../../run/outcome";
import { formatWait, type Broken, type Diagnosis } from "../diagnosis";
import type { FirstBrokenRule, Failure, RunReport } from "../run-report";
import { withOwnNames } from "./own-names";
import type { Violation } from "../../laws/violation";
import { findBlockedCall } from "../stuck/held-threads";

/**
 * We don't guess a cause for these laws: the stack trace is more useful, and a dialect's law already names the broken
 * rule.
 */
const SELF_EXPLAINING_LAWS: ReadonlySet<string> = new Set([
  "submission",
  "endless-event",
  "budget",
  "runaway",
  ...dialects.map(({ changed }) => changed),
]);

export function runReportOf(run: RunOutcome, diagnosis?: Diagnosis): RunReport {
  if (run.violation === undefined) return { run };
  const violation = withBlockedCall(run.violation, run.stats.servers);
  const own = withOwnNames({ run: { ...run, violation }, diagnosis });
  const failure = buildFailure(own.run, own.run.violation!, own.diagnosis);
  // The key is the same in every language.
  const cause = failure.origin?.isCertain === true ? diagnosis!.broken[0].words : run.violation.title;
  return { run, diagnosis, failure: { ...failure, cause } };
}

function buildFailure(
  run: RunOutcome,
  rawViolation: Violation,
  diagnosis: Diagnosis | undefined,
): Omit<Failure, "cause"> {
  const { violation, story: before, logs } = escapeDeep(run);
  const origin = originOf(rawViolation, diagnosis);
  return {
    title: withSource(shownLine(rawViolation.title), shownLine(rawViolation.source)),
    place: formatTimeAndServers(rawViolation, run.stats.servers),
    violation: violation!,
    storm: describeStorm(run),
    origin,
    otherMistake: diagnosis?.otherMistake && describeOtherMistake(diagnosis.otherMistake),
    layer: shown(diagnosis?.layer ?? ""),
    before,
    logs,
    ...readDiagnosis(rawViolation, origin, diagnosis, run.stats.servers),
    often:
      rawViolation.often === "" || origin?.addsInformation === true
        ? line``
        : line`Often: ${shown(rawViolation.often)}`,
    // If the run fails only because the tester delayed single threads, the descriptions of those delays replace the
    // facts.
    ...(run.stalls && { facts: run.stalls.map(shown), often: line`` }),
    ...(run.stalls && origin === undefined && { rule: line`` }),
  };
}

/**
 * Returns the first rule of the diagnosis. If the student's code raised an error, returns the rule only if it is
 * certain.
 */
function originOf({ law }: Violation, diagnosis: Diagnosis | undefined): FirstBrokenRule | undefined {
  const first = diagnosis?.broken[0];
  if (first === undefined) return undefined;
  const isCertain = first.isHint !== true;
  if (!isCertain && SELF_EXPLAINING_LAWS.has(law)) return undefined;
  const addsInformation = !first.repeatsViolation;
  return { isCertain, n: first.n, at: formatSeconds(first.atUs), what: shown(first.what), addsInformation };
}

/** "Another mistake, which the run doesn't link to this failure: at 1.047 s, S0 applies index 1 twice." */
function describeOtherMistake({ n, atUs, what }: Broken): Failure["otherMistake"] {
  const remark = line`Another mistake, which the run doesn't link to this failure: at ${formatSeconds(atUs)}, ${shown(what)}.`;
  return { n, what: shown(what), remark };
}

function describeStorm({ storm, stats, violation }: RunOutcome): Failure["storm"] {
  if (storm === undefined || violation?.law === "budget") return undefined;
  const { server, second, calls, frames } = storm;
  const sentText = line`sent ${counted(calls, "request")}`;
  const when = formatSeconds(second * 1_000_000);
  return {
    what: line`${nameOf(server, stats.servers)} ${sentText} in the second after ${when}, although no command arrived.`,
    frames: frames.map(shown),
  };
}

const FACTS_MAX = 3;

type DiagnosisFields = Pick<Failure, "rule" | "earlierLab" | "facts" | "voters" | "waiting" | "hidden" | "readAgain">;

/** Returns the fields of a failure that come from the diagnosis. */
function readDiagnosis(
  { law }: Violation,
  origin: FirstBrokenRule | undefined,
  diagnosis: Diagnosis | undefined,
  servers: number,
): DiagnosisFields {
  if (diagnosis === undefined) return { rule: line``, facts: [], waiting: [], hidden: [], readAgain: line`` };
  const { hidden, readAgain } = escapeDeep(diagnosis);
  const { facts = [], voters, waiting } = diagnosis;
  const isSelfExplaining = SELF_EXPLAINING_LAWS.has(law);
  const isCertain = origin?.isCertain === true;
  return {
    rule: formatLayerAndRule(origin, diagnosis),
    earlierLab: earlierLabLine(diagnosis),
    facts: facts.slice(0, isCertain ? 1 : FACTS_MAX).map(({ text }) => shown(text)),
    ...(voters !== undefined && { voters: shown(voters) }),
    waiting: (isCertain ? [] : waiting).map(
      (wait) => line`${nameOf(wait.server, servers)}  since ${formatSeconds(wait.sinceUs)}  ${shown(formatWait(wait))}`,
    ),
    hidden: isCertain || isSelfExplaining ? [] : hidden,
    readAgain: !isCertain || readAgain.length === 0 ? line`` : line`Read: ${readAgain}`,
  };
}

function earlierLabLine({ earlierLab: lab }: Diagnosis): Shown | undefined {
  if (lab === undefined) return undefined;
  return line`Lab ${shown(lab.toUpperCase())} requires this too, so check that its tests still pass.`;
}

function formatLayerAndRule(origin: FirstBrokenRule | undefined, { layer, broken }: Diagnosis): Shown {
  const parts = [shown(layer ?? ""), origin === undefined ? line`` : formatRule(origin, broken[0])];
  return joinShown(
    parts.filter((each) => each.length > 0),
    " ",
  );
}

/** Formats the line that names the rule. A guessed rule is never named, because only its event is a fact. */
function formatRule({ isCertain, addsInformation }: FirstBrokenRule, { words, source }: Broken): Shown {
  if (isCertain) return line`Broken first: ${withSource(shown(words), shown(source))}`;
  return line`${addsInformation ? "Observed:" : ""}`;
}

export function withSource(words: Shown, source: Shown): Shown {
  return source.length === 0 ? words : line`${words} (${source})`;
}

/** Formats when a law was broken and by which servers. `serverCount` is the number of servers in the run. */
function formatTimeAndServers({ atUs, servers }: Violation, serverCount: number): Shown {
  // A run that the watchdog killed reports zero servers. Its time is known only if the violation names a server.
  if (serverCount === 0 && atUs === 0 && servers.length === 0) return line`at an unknown time`;
  // Without a server count, we can't tell clerks from servers. A killed run names no clerks, so treat every ID as a
  // server.
  const names = [...new Set(servers)].map((id) => nameOf(id, serverCount === 0 ? id + 1 : serverCount));
  return names.length === 0 ? line`at ${formatSeconds(atUs)}` : line`at ${formatSeconds(atUs)}, ${listed(names)}`;
}

/** Names the tester's call in the report of a deadlock, and lists it first. `servers` is their number in the run. */
export function withBlockedCall(violation: Violation, servers: number): Violation {
  const blocked = findBlockedCall(violation);
  if (blocked === undefined) return violation;
  const what = `${nameOf(violation.servers[0], servers)} is stuck in the tester's call of ${blocked.call}, which must return at once.`;
  return { ...violation, what, frames: blocked.frames };
}
