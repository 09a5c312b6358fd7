/** Says which steps to suspect for each rule, fact and law of a service and its clerks. */
import type { Branch, Probe } from "../../engine/realm/program";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import type { RuleName } from "../raft/rule";
import { callerOf, conditionsOf, inputsOf } from "../replay/flow";
import type { LoggedTurn } from "../replay/logged-turns";
import { changedField, pathOf } from "../replay/names";
import type { Step } from "../replay/probed";
import type { Recording } from "../replay/recording";
import { blockingStepOf, callChain, distinctTurns } from "../stuck/blocking-step";
import { conditionBefore } from "../stuck/conditions";
import { timerOf } from "../stuck/timers";
import { blockingStepAt } from "../stuck/waits";
import { ANYTHING, APPENDS, calls, changes, CHANGES, TESTS, type Action } from "./actions";
import type { RankedSteps, RunCursor, Locator } from "./run-cursor";
import { activityFrom, activityOf, waitOfRequest, whyNot, whyNotHere } from "./questions";
import { restoredBy } from "./raft-locators";

function has(turn: LoggedTurn | undefined, ...kinds: TraceEvent["kind"][]): boolean {
  return turn?.effects.some(({ kind }) => kinds.includes(kind)) === true;
}

/** The service's files are those that don't run when a server gets a reply that changes nothing for the service. */
function inService({ run }: RunCursor, action: Action): Action {
  const replies = run.events.flatMap(({ kind, n }) => (kind === "return" && run.lines.turnAt(n)) || []);
  const turns = distinctTurns(replies.filter((turn) => turn.server < run.servers && !has(turn, "apply", "answer")));
  const files = new Set(turns.flatMap((turn) => run.lines.branchesOf(turn).map(({ file }) => file)));
  const isRafts = ({ file }: Probe): boolean =>
    (files.has(file) && !file.includes("server.")) || file.startsWith("raft");
  return action.map((filter) => (probe, names) => !isRafts(probe) && filter(probe, names));
}

/** Whether a command, or a list of values, has the key and the value of a write. */
function isIn({ key, value }: EventOf<"invoke">, texts: string | string[]): boolean {
  return !!value && [key, value].every((text) => texts.includes(JSON.stringify(text)));
}

/** Returns the last step at which a server stored the value of a write: that of the cursor if it names one, or any. */
function lastStore(cursor: RunCursor, isAny = false): Step | undefined {
  const { run, event, subject } = cursor;
  const writes = run.events.flatMap((each) => (each.kind === "invoke" && each.value ? each : []));
  const named = writes.filter((write) =>
    event?.kind === "apply" ? isIn(write, event.command) : write.n === subject.writeAt,
  );
  const stores = (step: Step): boolean => {
    const inputs = inputsOf(run, step).map(({ result }) => result);
    return (isAny || named.length === 0 ? writes : named).some((write) => isIn(write, inputs));
  };
  return cursor.on().atEnd.last(inService(cursor, CHANGES), stores);
}

/** Returns the condition that looked a request up in a table before it let a step run. */
function duplicateCheck(cursor: RunCursor, store: Step | undefined): Step | undefined {
  const changed = cursor
    .to(store)
    .steps(inService(cursor, CHANGES))
    .map(({ probe }) => changedField(probe));
  const isLookup = ({ probe }: Step): boolean =>
    pathOf(probe)
      .slice(1)
      .some((name) => changed.includes(name)) && /[[(]/.test(probe.text);
  return conditionsOf(cursor.run, store).find((test) => inputsOf(cursor.run, test).some(isLookup));
}

function executedTwice(cursor: RunCursor): RankedSteps {
  const store = lastStore(cursor);
  // Any other write shows the same code, but its values would mislead.
  const other = store ?? lastStore(cursor, true);
  const steps = [duplicateCheck(cursor, other) ?? other, callerOf(cursor.run, other), other];
  return store === undefined ? steps.map((step) => step && { ...step, position: -1 }) : steps;
}

/** The cursor's event applies a write that had no effect, so the server or the clerk took it for a duplicate. */
function locateSkippedWrite(cursor: RunCursor): RankedSteps {
  const check = duplicateCheck(cursor, lastStore(cursor, true));
  const own = cursor.first([(probe) => probe === check?.probe]) ?? (check && { ...check, position: -1 });
  const invoke = cursor
    .on()
    .back("invoke", (write) => cursor.event?.kind === "apply" && isIn(write, cursor.event.command));
  return [own ?? cursor.final(inService(cursor, TESTS)), numbering(invoke)];
}

const snapshots: Locator = (cursor) => {
  const all = cursor.on().atEnd;
  const decodes = inService(cursor, calls("decode"));
  return [restoredBy(cursor, cursor.last(decodes) ?? all.last(decodes)), all.last(inService(cursor, calls("encode")))];
};

/** A reply comes from the code that wakes a request, unless the request's handler decides after it is woken. */
function replies(cursor: RunCursor): RankedSteps {
  const { structure } = cursor.run;
  const start = cursor.last(inService(cursor, calls("start")));
  const isInHandler = ({ probe }: Step): boolean =>
    structure.around(probe).at(-1) === structure.around(start?.probe ?? {}).at(-1);
  return [cursor.steps(ANYTHING).findLast(isInHandler), cursor.final(inService(cursor, ANYTHING)), start];
}

/** Suspects what the clerk decided when its last request ended. */
function retries(cursor: RunCursor): RankedSteps {
  const judged = cursor.to(
    cursor.last(TESTS, ({ turn }) => turn.trigger?.kind === "return" || turn.trigger?.kind === "noreply"),
  );
  return [judged.first(TESTS), judged.final(CHANGES), cursor.last(calls("send"))];
}

/** A clerk counts its operations when one begins, or when one has ended. */
function numbering(clerk: RunCursor): Step | undefined {
  return clerk.back("invoke").first(CHANGES) ?? clerk.back("ok").final(TESTS);
}

export const SERVICE_RULE_LOCATORS: Partial<Record<RuleName, Locator>> = {
  "operation-executed-once": (cursor) => (cursor.is("bypasses-log") ? replies(cursor) : executedTwice(cursor)),
  "answered-when-applied": replies,
  "reads-see-all-writes": replies,
  "operations-mean-what-they-say": (cursor) => [lastStore(cursor)],
  "clerk-tries-on": retries,
  "snapshot-holds-the-service": (cursor) => {
    const isRead = cursor.is("repeated") || cursor.first(inService(cursor, calls("decode")));
    return [isRead ? undefined : cursor.final(inService(cursor, ANYTHING)), ...snapshots(cursor)];
  },
};

const takesSnapshot: Locator = (cursor) => [
  cursor.last(inService(cursor, calls("snapshot"))),
  cursor.last(inService(cursor, TESTS)),
];

/** These facts say more than a guessed rule, so they come first. */
export const SERVICE_FACT_LOCATORS: Record<string, Locator> = {
  "changed-retry": (cursor) => [cursor.last(calls("send")), numbering(cursor)],
  "same-label": (cursor) => {
    const [clerk, other] = cursor.subject.nodes;
    const id = cursor
      .on(clerk)
      .last(
        [(probe) => probe.kind === "write"],
        ({ turn, result }) => turn.previous === undefined && result.length > 1,
      );
    return [clerk === other ? undefined : id, numbering(cursor), cursor.last(calls("send"))];
  },
  "not-in-snapshot": (cursor) => snapshots(cursor).reverse(),
  "write-applied": locateSkippedWrite,
  "last-snapshot": takesSnapshot,
  "largest-field": (cursor) => [snapshots(cursor)[1], cursor.last(inService(cursor, CHANGES))],
};

export const SERVICE_LAW_LOCATORS: Record<string, Locator> = {
  linearizable: executedTwice,
  "shows-its-point": takesSnapshot,
};

/** Returns the branches that ran whenever an applied entry led to the reply that ended an operation, in order. */
function wakingPath({ events, lines }: Recording): Branch[] {
  const final = new Set(
    events.flatMap((each) => (each.kind === "return" && has(lines.turnAt(each.n), "ok") ? each.call : [])),
  );
  const healthy = events.flatMap(
    (each) => (each.kind === "answer" && final.has(each.call) && lines.turnAt(each.n)) || [],
  );
  const [first = [], ...others] = distinctTurns(healthy.filter((turn) => has(turn, "apply"))).map((turn) =>
    lines.branchesOf(turn),
  );
  return first.filter((branch) => others.every((path) => path.includes(branch)));
}

/** Finds where the apply of the cursor's event left the path that wakes a request's handler. */
function locateMissedWakeUp(applied: RunCursor): RankedSteps {
  const { run, turn } = applied;
  if (turn === undefined) return [];
  const own = applied.probesOf(inService(applied, [() => true]));
  const missed = wakingPath(run).filter((branch) => !run.lines.branchesOf(turn).includes(branch));
  const target = missed
    .flatMap((branch) => own.find((probe) => run.structure.around(probe)[0] === branch) ?? [])
    .slice(0, 1);
  const later = activityFrom(applied, turn.n);
  const blocking =
    applied.fitting(conditionBefore(run, target, [turn])) ?? blockingStepOf(later, callChain(later, target));
  return [blocking, applied.final(inService(applied, TESTS))];
}

/** The cursor's events are the request's end, its arrival, and the apply of its entry if there was one. */
const locateMissingReply: Locator = (cursor) => [
  ...locateMissedWakeUp(cursor.at(cursor.subject.at.at(2))),
  waitOfRequest(cursor),
  cursor.final(inService(cursor, TESTS)),
  cursor.earlier.first(calls("start")) ?? cursor.earlier.final(inService(cursor, ANYTHING)),
];

function silentClerk(cursor: RunCursor): RankedSteps {
  const activity = activityOf(cursor);
  const waits = activity.openWaits();
  // A caller's wait begins after that of the function it calls, or in an earlier turn.
  const wait = waits.find(({ turn }) => turn === waits.at(-1)!.turn);
  return [
    ...(wait === undefined ? whyNot(cursor, calls("send")) : [blockingStepAt(activity, wait)]),
    ...retries(cursor),
  ];
}

/** A leader that sends only when a timer fires either set that timer for the command, or wasn't prompted to send. */
function sentByTimer({ run, turn, earlier }: RunCursor): RankedSteps {
  const timer = timerOf(run, turn);
  if (timer?.turn === earlier.turn) return [timer];
  const appended = earlier.first(changes("log"));
  return [appended && { ...appended, says: timer?.says }, whyNotHere(earlier, APPENDS, 3), timer];
}

/** The locators by kind of fact. The first kind that a run has decides. */
export const OPERATION_LOCATORS: Record<string, Locator> = {
  "request-waits": locateMissingReply,
  "client-silent": silentClerk,
  "leader-refuses": locateMissingReply,
  "reply-not-taken": retries,
  "no-leader-asked": retries,
  "stuck-meanwhile": retries,
  "many-requests": (cursor) => [...retries(cursor), cursor.back("invoke").first(ANYTHING)],
  "sent-by-timer": sentByTimer,
  "timer-waited": (cursor) => [timerOf(cursor.run, cursor.turn)],
};
