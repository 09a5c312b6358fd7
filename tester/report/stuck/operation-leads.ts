/** Finds the line to mark for each fact about an operation that is stuck or slow. */
import type { Branch } from "../../engine/realm/program";
import type { RanLine } from "../branches/lines-that-ran";
import type { LoggedTurn } from "../branches/logged-turns";
import { shifted } from "../frame/raft-leads";
import type { Hit, Locator, Recording, Search } from "../frame/search";
import { blockerOf } from "./blocker";
import { deepened } from "./deepened";
import { conditionBefore } from "./conditions";
import { Period } from "./period";
import { exitOf, framing, periodOf, waitOfRequest, whyNotSent } from "./questions";
import { timerFiredAt } from "./timers";
import { blockerAt } from "./waits";

/** A retry takes a few turns: the failure, a timeout, and a pause. */
const RECENT_TURNS = 4;

/**
 * Returns the service's branches that ran whenever an applied entry led to the reply that ended an operation, in order.
 */
function wakingPath(run: Recording): Branch[] {
  const { events, lines } = run;
  const turnsWith = (kind: string): Set<LoggedTurn | undefined> =>
    new Set(events.flatMap((event) => (event.kind === kind ? [lines.turnAt(event.n)] : [])));
  const [applying, ending] = [turnsWith("apply"), turnsWith("ok")];
  const final = new Set(
    events.flatMap((each) => (each.kind === "return" && ending.has(lines.turnAt(each.n)) ? each.call : [])),
  );
  const healthy = events.flatMap(
    (each) => (each.kind === "answer" && final.has(each.call) && lines.turnAt(each.n)) || [],
  );
  const [first = [], ...others] = healthy.filter((turn) => applying.has(turn)).map((turn) => lines.branchesOf(turn));
  // The replica's files are those that run when it changes its term or role.
  const changing = [...turnsWith("state")].filter((turn) => turn?.trigger?.kind === "fire" && !applying.has(turn));
  const replica = new Set(
    changing.flatMap((turn) =>
      lines
        .branchesOf(turn!)
        .slice(0, 1)
        .map(({ file }) => file),
    ),
  );
  const isOwn = ({ file }: Branch): boolean =>
    !replica.has(file) && !/(^|\/)(raft|log)[^/]*$|(^|\/)raft\d?\//.test(file);
  return first.filter((branch) => isOwn(branch) && others.every((path) => path.includes(branch)));
}

/** Finds where the apply of the search's event left the path that wakes a request's handler. */
function unwoken(applied: Search): Hit | undefined {
  const { run, turn, lead } = applied;
  if (turn === undefined) return undefined;
  const ran = new Set(run.lines.branchesOf(turn));
  const branch = wakingPath(run).find(
    (each) => !ran.has(each) && each.lines.length + (each.moreLines?.length ?? 0) > 0,
  );
  if (branch === undefined) return applied.here("wakes");
  const spots = [{ branch, file: branch.file, line: branch.lines.at(0) ?? branch.line }];
  const now = new Period(run, turn.server, lead.at[0], lead.at[0]);
  const blocker = conditionBefore(now, spots, now.turns);
  if (blocker !== undefined) return deepened(now, blocker);
  const last = now.lastRunOf(spots);
  const stopped = blockerOf(new Period(run, turn.server, last?.event.n ?? now.life[0].n, run.events.length - 1), spots);
  return stopped ?? (last && now.hitAt(last, last.spot, 0.2)) ?? applied.here("wakes");
}

/** The lead's events are the request's end, its arrival, and the apply of its entry if there was one. */
function unanswered(search: Search): Hit | undefined {
  const wait = waitOfRequest(search);
  const handler = search.turn === search.earlier.turn ? exitOf(search) : undefined;
  return unwoken(search.from(search.lead.at.at(2))) ?? wait ?? handler ?? search.earlier.here("starts");
}

function silentClerk(search: Search): Hit | undefined {
  const period = periodOf(search);
  const waits = period.openWaits();
  // A caller's wait begins after that of the function it calls, or in an earlier turn.
  const wait = waits.find(({ turn }) => turn === waits.at(-1)!.turn);
  if (wait !== undefined) return blockerAt(period, wait);
  return whyNotSent(search, "") ?? shifted(search.latest("asks"), 0.2);
}

/** Returns the first decision that the clerk made when a reply arrived. */
function judgedReply({ run, turn, lead }: Search): Hit | undefined {
  const decides = ({ outcome, text }: RanLine): boolean =>
    outcome !== undefined && /\b(if|switch)\b(?!.*(debug|verbose))/i.test(text);
  const line = turn && run.lines.linesOf(turn).find(decides);
  return line && { line, turn, n: lead.at[0], above: 0.4 };
}

/**
 * A leader that sends only when a timer fires either set that timer for the command, or wasn't prompted to send at all.
 */
function sentByTimer(search: Search): Hit | undefined {
  const timer = timerFiredAt(search);
  const request = search.earlier;
  return timer?.turn === request.turn ? timer : framing(shifted(request.here("changesLog"), 0.4), timer);
}

/** Frames what the clerk decided when its last request failed. */
function retries(search: Search): Hit | undefined {
  const ended = search.past().filter(({ kind }) => kind === "return" || kind === "noreply" || kind === "fire");
  const decisions = ended.slice(0, RECENT_TURNS).flatMap(({ n }) => judgedReply(search.from(n)) ?? []);
  const judged = decisions.find(({ turn }) => turn.trigger?.kind !== "fire") ?? decisions.at(0);
  return shifted(judged, 0.3) ?? shifted(search.latest("asks"), 0.2);
}

/** The leads by kind of fact. The first kind that a run has decides. */
export const OPERATION_LEADS: Record<string, Locator> = {
  "request-waits": unanswered,
  "client-silent": silentClerk,
  "leader-refuses": unanswered,
  "reply-not-taken": judgedReply,
  "no-leader-asked": retries,
  "stuck-meanwhile": retries,
  "many-requests": retries,
  "sent-by-timer": sentByTimer,
  "timer-waited": timerFiredAt,
};
