/**
 * Turns a run and its diagnosis into text. The terminal, the timeline page, report files and grades all show this text.
 *
 * `Shown` is text that is safe to print, made with `shown()` or the `line` template. An empty `line` leaves a field out
 * of the report.
 */
import { counted } from "../base/text/counted";
import { escapeDeep, type Displayed } from "../base/text/displayed";
import { joinShown, line, listed, shown, shownLine, type Shown } from "../base/text/shown";
import { formatWait, type Diagnosis, type KeyEvent } from "./diagnosis";
import { withOwnNames } from "./own-names";
import { withBlockedCall } from "./stuck/blocked-call";
import { dialects } from "../protocols/protocols";
import type { RunOutcome } from "../run/outcome";
import type { Violation } from "../run/result";
import { nameOf, formatSeconds } from "../engine/trace/event";

/** The first rule of the protocol that was broken, or that may have been. */
interface FirstBrokenRule {
  /** False if the events only suggest that the rule was broken, and don't prove it. */
  isCertain: boolean;
  /** The number and the time of the event that shows the mistake. */
  n: number;
  at: Shown;
  what: Shown;
  /** Whether `what` adds anything to the violation's own message. */
  addsInformation: boolean;
}

/** The text of a failure report. A field is empty if there is nothing to say. */
export interface Failure {
  /** The law's title and source. */
  title: Shown;
  /** The time and the servers: `at 1.204 s, S0 and S2`. */
  place: Shown;
  violation: Displayed<Violation>;
  /** The key for grouping failures: the text of the first broken rule if it is certain, or else the law's title. */
  cause: string;
  /** The first broken rule, proven or guessed, if the diagnosis found one. */
  origin?: FirstBrokenRule | undefined;
  /** A server that flooded the run with timers or requests while it had no work, and the source lines responsible. */
  storm?: { what: Shown; frames: readonly Shown[] } | undefined;
  /** The line that names the rule: `Broken first: …` or `Observed:`. */
  rule: Shown;
  /** The start of `rule` that says which layer of a service is at fault. */
  layer: Shown;
  /** The line that sends the student back to the lab that teaches `rule`. */
  earlierLab?: Shown | undefined;
  /** Observations from the trace, one sentence each. There is at most one if the cause is certain. */
  facts: readonly Shown[];
  /** Who votes, in a lab part where that changes. It is background, so it never leads a report. */
  voters?: Shown | undefined;
  /** The servers that are out of the cluster at the end, if that may explain a fact or an unmet demand. */
  absent?: Shown | undefined;
  /** The event, other than the violation, near which the cause lies: where a wait began, or a write that went wrong. */
  causeAt?: number | undefined;
  /** The events under "What led to this". If this is empty, the report shows `before` instead. */
  story: readonly Displayed<KeyEvent>[];
  /** The last events before the failure, one line each. */
  before: readonly Shown[];
  /** A line for each server that was waiting for something at the end. Empty if the cause is certain. */
  waiting: readonly Shown[];
  /**
   * The parts of the submission's messages and saved state that the tester can't read. Empty if the cause is known
   * anyway.
   */
  hidden: readonly Shown[];
  logs: readonly Shown[];
  /** The `Often: …` line, which lists common causes. Empty if an event of the run already points to a rule. */
  often: Shown;
  /** The `Read: …` line, which points to a passage of a README. */
  readAgain: Shown;
}

export interface RunReport {
  run: RunOutcome;
  /** The diagnosis in machine-readable form. */
  diagnosis?: Diagnosis | undefined;
  /** Absent if no law was broken. */
  failure?: Failure;
}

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
    layer: shown(diagnosis?.layer ?? ""),
    before: diagnosis?.isStoryWhole ? [] : before,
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
function originOf({ law, what }: Violation, diagnosis: Diagnosis | undefined): FirstBrokenRule | undefined {
  const first = diagnosis?.broken[0];
  if (first === undefined) return undefined;
  const isCertain = first.isHint !== true;
  if (!isCertain && SELF_EXPLAINING_LAWS.has(law)) return undefined;
  const addsInformation = first.what !== what.replace(/\.$/, "");
  return { isCertain, n: first.n, at: formatSeconds(first.atUs), what: shown(first.what), addsInformation };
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

type DiagnosisFields = Pick<
  Failure,
  "rule" | "earlierLab" | "facts" | "voters" | "story" | "waiting" | "hidden" | "readAgain"
>;

/** Returns the fields of a failure that come from the diagnosis. */
function readDiagnosis(
  { law }: Violation,
  origin: FirstBrokenRule | undefined,
  diagnosis: Diagnosis | undefined,
  servers: number,
): DiagnosisFields {
  if (diagnosis === undefined)
    return { rule: line``, facts: [], story: [], waiting: [], hidden: [], readAgain: line`` };
  const { story, hidden, readAgain } = escapeDeep(diagnosis);
  const { facts = [], voters, waiting } = diagnosis;
  const isSelfExplaining = SELF_EXPLAINING_LAWS.has(law);
  const isCertain = origin?.isCertain === true;
  const hasKeyEvents = story.length > 1 || diagnosis.isStoryWhole === true;
  const showsKeyEvents = hasKeyEvents && (origin !== undefined || diagnosis.broken.length === 0);
  return {
    rule: formatLayerAndRule(origin, diagnosis),
    earlierLab: earlierLabLine(diagnosis),
    facts: facts.slice(0, isCertain ? 1 : FACTS_MAX).map(({ text }) => shown(text)),
    ...(voters !== undefined && { voters: shown(voters) }),
    story: showsKeyEvents ? story : [],
    waiting: (isCertain ? [] : waiting).map((wait) => {
      return line`${nameOf(wait.server, servers)}  since ${formatSeconds(wait.sinceUs)}  ${shown(formatWait(wait))}`;
    }),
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
function formatRule(
  { isCertain, addsInformation }: FirstBrokenRule,
  { words, source }: Diagnosis["broken"][number],
): Shown {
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
