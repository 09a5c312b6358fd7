/** Finds the line to mark for each fact about elections and heartbeats. */
import { isSameFunction } from "../branches/ran-line";
import { predicateOf } from "../frame/decisions";
import { shifted } from "../frame/raft-leads";
import type { Hit, Locator, Search } from "../frame/search";
import { framing, whyNotHere, whyNotSent } from "./questions";
import { timerFiredAt } from "./timers";

const APPEND = /append/i;

/** A timer that nothing has set again is the fault of the code that should have set it. */
function silent(search: Search): Hit | undefined {
  const blocker = whyNotSent(search, "vote");
  if (search.is("timer-cleared")) return framing(search.latest("resetsTimer"), blocker);
  if (blocker !== undefined && blocker.kind !== "lapse" && blocker.kind !== "signal") return blocker;
  const boot = search.back("boot");
  if (search.back("arm").lead.at[0] < boot.lead.at[0]) return blocker ?? constructorIn(boot);
  const last = search.is("candidate-without-timer") ? search.latest("campaigns") : undefined;
  return framing(last ?? search.latest("follows") ?? search.latest("setsTerm"), blocker);
}

/** Returns the last line of the function that creates the replica. */
function constructorIn(boot: Search): Hit | undefined {
  const hit = boot.here("anything");
  const lines = hit === undefined ? [] : boot.run.lines.linesOf(hit.turn);
  const line = lines.findLast(
    ({ file, within }) => /raft\.\w+$/.test(file) && /^(constructor|Make)$/.test(within.name ?? ""),
  );
  return line && { ...hit!, line, above: 0.7, note: "this was the constructor's last step" };
}

/** Frames the handler of the leader's last message, unless that handler did reset the timer. */
function heardLeader(search: Search): Hit | undefined {
  const heard = search.back("deliver", APPEND);
  const [handler, reset] = [heard.here("anything"), heard.here("resetsTimer")];
  if (reset !== undefined) return search.latest("setsTimeout") ?? reset;
  const blocker = whyNotHere(heard, "resetsTimer", 0);
  const isInHandler = blocker !== undefined && isSameFunction(blocker.line, handler?.line);
  return isInHandler ? blocker : shifted(heard.here("checksTerm") ?? handler, 0.1);
}

/** If the function that sets the timer also clears it, then the handler didn't call that function. */
function oldTimer(search: Search): Hit | undefined {
  const timer = timerFiredAt(search);
  const isCleared = /clearTimeout/.test(search.bodyOf(timer)) && !search.back("deliver", APPEND).here("resetsTimer");
  return timer === undefined || isCleared ? heardLeader(search) : timer;
}

function refusedVote(search: Search): Hit | undefined {
  const recorded = search.here("votes");
  if (recorded !== undefined) return { ...recorded, above: 0.4 };
  const blocker = whyNotHere(search, "votes");
  const compared = predicateOf(search, search.here("passesLog"), /last/i) ?? search.here("comparesLogs");
  return framing(predicateOf(search, blocker) ?? blocker ?? compared, blocker);
}

function ignoredVotes(search: Search): Hit | undefined {
  const blocker = whyNotHere(search, "leads");
  return framing(predicateOf(search, blocker), blocker) ?? search.here("countsVotes", "anything");
}

/** If nothing stands in the way, then nothing asks for another round: neither the last round, nor the election. */
function noHeartbeat(search: Search): Hit | undefined {
  const blocker = whyNotSent(search, "append|heartbeat");
  if (blocker !== undefined) return blocker;
  const { turn, lead } = search.earlier;
  const line = turn && search.run.lines.linesOf(turn).findLast(({ within }) => /beat/i.test(within.name ?? ""));
  return line
    ? { line, turn, n: lead.at[0], above: 0.7 }
    : (search.latest("pacesHeartbeats") ?? search.latest("leads"));
}

const timeouts: Locator = (search) => search.latest("setsTimeout");

/** If all timeouts are equal although a random number is drawn, the line that draws it may be in a helper. */
function sameTimeouts(search: Search): Hit | undefined {
  const timer = timeouts(search);
  const draw = search.from(timer?.n).here("draws");
  const bounds = draw ? search.run.lines.valuesOf(draw.turn, draw.line).filter(({ text }) => /^\w+$/.test(text)) : [];
  const hasRange = new Set(bounds.map(({ value }) => value)).size === bounds.length;
  return hasRange ? (draw ?? timer) : timer;
}

/** The leads by kind of fact. The first kind that a run has decides. */
export const ELECTION_LEADS: Record<string, Locator> = {
  "old-timer": oldTimer,
  "same-timeouts": sameTimeouts,
  "short-timeouts": timeouts,
  "same-term": (search) => search.latest("campaigns"),
  "one-by-one": (search) => search.back("send", /vote/i).here("sends"),
  "votes-ignored": ignoredVotes,
  "refused-vote": refusedVote,
  "silent-server": silent,
  "no-candidate": silent,
  "split-votes": timeouts,
  "few-votes": refusedVote,
  "no-heartbeat": noHeartbeat,
  "needless-election": heardLeader,
  "steps-down": (search) => search.caller(search.here("follows", "campaigns")) ?? search.here("follows", "campaigns"),
};
