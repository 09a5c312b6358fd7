/** Puts a run and its diagnosis into words. The terminal, the page, files and grades only lay these words out. */
import { counted } from "../base/text/counted";
import { joined, line, listed, shown, shownLine, type Shown } from "../base/text/shown";
import type { Diagnosis, StoryLine } from "./diagnosis";
import { dialects } from "../protocols/protocols";
import type { RunOutcome } from "../run/outcome";
import type { Violation } from "../run/result";
import { displayed, type Displayed } from "../base/text/displayed";
import { nameOf, secondsOf } from "../engine/trace/event";

/** The rule that was broken first, or that may have been. */
interface Origin {
  /** The events of the run prove it; otherwise it is a hint. */
  isCertain: boolean;
  /** Number of the event at which it shows, and its instant. */
  n: number;
  at: Shown;
  what: Shown;
  /** Whether it says more than the law. */
  isNews: boolean;
}

/** A failure in words; a text is empty where there is nothing to say. */
export interface Failure {
  /** The law, and where it stands. */
  title: Shown;
  /** `at 1.204 s, S0 and S2` */
  place: Shown;
  violation: Displayed<Violation>;
  /** By what failures can be put together: the words of the rule that was broken first, or else the law's title. */
  cause: string;
  origin?: Origin | undefined;
  /** A server that was busy all the time, though no command came, and its lines; absent where there is none. */
  storm?: { what: Shown; frames: readonly Shown[] } | undefined;
  /** `Broken first: a server votes … (Raft §5.2)`, `Perhaps: …` or `The tester found no earlier mistake.` */
  rule: Shown;
  /** What was counted in the trace, a sentence each; at most one beside a certain cause. */
  facts: readonly Shown[];
  /** The events that led to it; none where the diagnosis knows too little, and `before` counts. */
  story: readonly Displayed<StoryLine>[];
  /** The events that came before it, a line each. */
  before: readonly Shown[];
  /** For each server that waited for something at the end; nothing where the cause is certain. */
  waiting: readonly Shown[];
  /** What can't be seen for the submission's own shapes, where that may have hidden the origin. */
  hidden: readonly Shown[];
  logs: readonly Shown[];
  /** `Often: …`; nothing where an event of the run points at a rule. */
  often: Shown;
  /** `Read: …` */
  readAgain: Shown;
}

export interface Account {
  run: RunOutcome;
  /** As programs read it. */
  diagnosis?: Diagnosis | undefined;
  /** Absent where no law was broken. */
  failure?: Failure;
}

/** Laws that need no guess: the student's stack frames say more than a rule could, and a dialect's rule names itself. */
const OWN_ERRORS: ReadonlySet<string> = new Set([
  "submission",
  "endless-event",
  "budget",
  "runaway",
  ...dialects.map(({ changed }) => changed),
]);

/** Builds the account of a run, with a diagnosis or without. */
export function accountOf(run: RunOutcome, diagnosis?: Diagnosis): Account {
  const { violation: found, stats } = run;
  if (found === undefined) return { run };
  const { violation, story: before, logs } = displayed(run);
  const origin = originOf(found, diagnosis);
  return {
    run,
    diagnosis,
    failure: {
      title: withSource(shownLine(found.title), shownLine(found.source)),
      place: placeOf(found, stats.servers),
      violation: violation!,
      storm: stormOf(run),
      cause: origin?.isCertain === true ? diagnosis!.broken[0].words : found.title,
      origin,
      before: diagnosis?.isStoryWhole ? [] : before,
      logs,
      ...explained(found, origin, diagnosis, stats.servers),
      often: found.often === "" || origin?.isNews === true ? line`` : line`Often: ${shown(found.often)}`,
    },
  };
}

/** Returns the first rule of the diagnosis. Beside an error in the student's code, only a certain rule is named. */
function originOf({ law, what }: Violation, diagnosis: Diagnosis | undefined): Origin | undefined {
  const first = diagnosis?.broken[0];
  if (first === undefined) return undefined;
  const isCertain = first.isHint !== true;
  if (!isCertain && OWN_ERRORS.has(law)) return undefined;
  const isNews = `${first.what}.` !== what;
  return { isCertain, n: first.n, at: secondsOf(first.atUs), what: shown(first.what), isNews };
}

function stormOf({ storm, stats, violation }: RunOutcome): Failure["storm"] {
  if (storm === undefined || violation?.law === "budget") return undefined;
  const { server, second, timers, calls, frames } = storm;
  const counts = [
    ...(timers > 0 ? [line`set ${counted(timers, "timer")}`] : []),
    ...(calls > 0 ? [line`sent ${counted(calls, "request")}`] : []),
  ];
  const done = joined(counts, " and ");
  const when = secondsOf(second * 1_000_000);
  return {
    what: line`${nameOf(server, stats.servers)} ${done} in the second after ${when}, although no command arrived.`,
    frames: frames.map(shown),
  };
}

const FACTS_MAX = 3;

type Explained = Pick<Failure, "rule" | "facts" | "story" | "waiting" | "hidden" | "readAgain">;

/** What the diagnosis tells beside the rule. `servers` counts those of the run. */
function explained(
  { law }: Violation,
  origin: Origin | undefined,
  diagnosis: Diagnosis | undefined,
  servers: number,
): Explained {
  if (diagnosis === undefined)
    return { rule: line``, facts: [], story: [], waiting: [], hidden: [], readAgain: line`` };
  const { story, waiting, hidden, readAgain } = displayed(diagnosis);
  const { facts = [] } = diagnosis;
  const isOwnError = OWN_ERRORS.has(law);
  const isCertain = origin?.isCertain === true;
  const isStory = hasStory(diagnosis) && (origin !== undefined || diagnosis.broken.length === 0);
  return {
    rule: layerAndRule(origin, diagnosis, isOwnError),
    facts: facts.slice(0, isCertain ? 1 : FACTS_MAX).map(({ text }) => shown(text)),
    story: isStory ? story : [],
    waiting: (isCertain ? [] : waiting).map(({ server, sinceUs, text }) => {
      return line`${nameOf(server, servers)}  since ${secondsOf(sinceUs)}  ${text}`;
    }),
    hidden: isCertain || isOwnError ? [] : hidden,
    readAgain: origin === undefined || readAgain.length === 0 ? line`` : line`Read: ${readAgain}`,
  };
}

function hasStory({ story, isStoryWhole }: Diagnosis): boolean {
  return story.length > 1 || isStoryWhole === true;
}

function layerAndRule(
  origin: Origin | undefined,
  { layer, broken, facts = [] }: Diagnosis,
  isOwnError: boolean,
): Shown {
  const none = line`${isOwnError || layer !== undefined || facts.length > 0 ? "" : "The tester found no earlier mistake."}`;
  const parts = [shown(layer ?? ""), origin === undefined ? none : ruleOf(origin, broken[0])];
  return joined(
    parts.filter((each) => each.length > 0),
    " ",
  );
}

function ruleOf({ isCertain }: Origin, { words, source }: Diagnosis["broken"][number]): Shown {
  return line`${isCertain ? "Broken first" : "Perhaps"}: ${withSource(shown(words), shown(source))}`;
}

/** A law or a rule, and where it stands. */
export function withSource(words: Shown, source: Shown): Shown {
  return source.length === 0 ? words : line`${words} (${source})`;
}

/** When a law was broken, and by whom. `all` counts the servers of the run. */
function placeOf({ atUs, servers }: Violation, all: number): Shown {
  // A run that was killed counts no servers, and no clerks speak of it.
  const names = [...new Set(servers)].map((id) => nameOf(id, all === 0 ? id + 1 : all));
  return names.length === 0 ? line`at ${secondsOf(atUs)}` : line`at ${secondsOf(atUs)}, ${listed(names)}`;
}
