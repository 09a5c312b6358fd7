/**
 * The locators for a service, such as a key/value store, and its clerks (clients). Each takes one kind of broken rule
 * or fact from the diagnosis, and picks the recorded hit of the submission's code that the report shows as the
 * suspect.
 */
import type { RuleName } from "../raft/rule";
import type { RecordedHit } from "../replay/probed";
import { RequestHits } from "../service/request-hits";
import { findTimerSource } from "../stuck/timers";
import { blockingHitAt } from "../stuck/waits";
import { calls, changes, CHANGES, TESTS, type Action } from "./actions";
import { findRestoringWrite } from "./raft-locators";
import type { Suspect, RunCursor, Locator } from "./run-cursor";
import { showLastPass, showTry } from "./service-code";
import { activityOf, findWaitOfRequest, whyNot } from "./why-not";

/** Restricts an action (a filter over places in the code) to the service's code, as opposed to Raft's. */
function inService({ run }: RunCursor, action: Action): Action {
  const { tasks } = RequestHits.of(run);
  return action.map((filter) => (probe, names) => tasks.isInService(probe) && filter(probe, names));
}

/**
 * Suspects the code that restores the service from a snapshot. The event's turn must have decoded one, unless the
 * finding is about a repeated operation. If this server has no recorded decoding, any server's will do.
 */
function locateSnapshotRead(cursor: RunCursor): Suspect {
  const decodes = inService(cursor, calls("decode"));
  if (!cursor.is("repeated") && cursor.first(decodes) === undefined) return undefined;
  return findRestoringWrite(cursor, cursor.last(decodes) ?? cursor.on().atEnd.last(decodes));
}

const locateSnapshotWrite: Locator = (cursor) => cursor.on().atEnd.last(inService(cursor, calls("encode")));

/** Suspects what the clerk decided when its last request ended. */
function locateRetryDecision(cursor: RunCursor): Suspect {
  const afterReply = cursor.to(
    cursor.last(TESTS, ({ turn }) => turn.trigger?.kind === "return" || turn.trigger?.kind === "noreply"),
  );
  return afterReply.first(TESTS);
}

/** Finds where a clerk numbers its operations: when one begins, or when one has ended. */
function locateNumbering(clerk: RunCursor): RecordedHit | undefined {
  return clerk.back("invoke").first(CHANGES) ?? clerk.back("ok").lastInTurn(TESTS);
}

export const SERVICE_RULE_LOCATORS: Partial<Record<RuleName, Locator>> = {
  "clerk-tries-on": locateRetryDecision,
  "snapshot-holds-the-service": locateSnapshotRead,
};

/** These facts say more than a guessed rule, so they come first. */
export const SERVICE_FACT_LOCATORS: Record<string, Locator> = {
  "changed-retry": (cursor) => cursor.last(calls("send")),
  "same-label": (cursor) => {
    // Two operations carry the same ID. If one clerk sent both, suspect its numbering. Otherwise suspect the write that
    // chose the clerk's ID, which is taken to be the last value of several characters written in its first turn.
    const [clerk, other] = cursor.subject.nodes;
    const idWrite = cursor
      .on(clerk)
      .last(
        [(probe) => probe.kind === "write"],
        ({ turn, result }) => turn.previous === undefined && result.length > 1,
      );
    return clerk === other ? locateNumbering(cursor) : idWrite;
  },
  "not-in-snapshot": locateSnapshotWrite,
  "largest-field": locateSnapshotWrite,
  "last-snapshot": ({ run, subject }) => showLastPass(run, subject.nodes[0]),
};

/**
 * Shows why a request got no useful reply: the wait that holds its handler if the request is still pending, or else the
 * lines that ran for it. The cursor's events (`subject.at`) are the request's end, its arrival, and the apply of its
 * entry if there was one.
 */
function showMissingReply(cursor: RunCursor): Suspect {
  const { run, subject } = cursor;
  const attempt = RequestHits.of(run).service.tryAt(subject.at[1]);
  const isPending = subject.at.length < 3 && subject.at[0] !== attempt?.answer?.n;
  if (!isPending) return showTry(run, attempt);
  return findWaitOfRequest(cursor) ?? showTry(run, attempt && { ...attempt, answer: undefined });
}

/** A clerk that waits for a server's state to change isn't at fault for asking that server. */
function locateUselessRequest(cursor: RunCursor): Suspect {
  const { run, event } = cursor;
  return locateRetryDecision(cursor) ?? (event?.kind === "send" ? showLastPass(run, event.to) : undefined);
}

/** Suspects the innermost wait that still holds a clerk, or else whatever keeps it from sending. */
function locateSilentClerk(cursor: RunCursor): Suspect {
  const activity = activityOf(cursor);
  const waits = activity.openWaits();
  // A caller's wait begins after that of the function it calls, or in an earlier turn.
  const wait = waits.find(({ turn }) => turn === waits.at(-1)!.turn);
  return wait === undefined ? whyNot(cursor, calls("send")) : blockingHitAt(activity, wait);
}

/**
 * For a leader that sends a new entry only when a timer fires. If the timer was set in the turn that took the command
 * (`earlier`), suspects that timer. Otherwise suspects the code that appended the entry without sending it.
 */
function locateTimerSend({ run, turn, earlier }: RunCursor): Suspect {
  const timer = findTimerSource(run, turn);
  if (timer?.turn === earlier.turn) return timer;
  const appended = earlier.first(changes("log"));
  return appended && { ...appended, remark: timer?.remark };
}

/** The locators for a stuck or slow operation, by kind of fact. The first kind that a run has is followed. */
export const OPERATION_LOCATORS: Record<string, Locator> = {
  "request-waits": showMissingReply,
  "client-silent": locateSilentClerk,
  "leader-refuses": showMissingReply,
  "reply-not-taken": locateRetryDecision,
  "no-leader-asked": locateUselessRequest,
  "stuck-meanwhile": locateRetryDecision,
  "many-requests": locateRetryDecision,
  "sent-by-timer": locateTimerSend,
  "timer-waited": (cursor) => findTimerSource(cursor.run, cursor.turn),
};
