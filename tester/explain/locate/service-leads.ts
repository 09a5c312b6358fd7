/** Says which steps to suspect for each rule, fact and law of a service and its clerks. */
import type { Branch, Probe } from "../../engine/realm/program";
import type { EventOf, TraceEvent } from "../../engine/trace/event";
import type { RuleName } from "../raft/rule";
import { callerOf, conditionsOf, inputsOf } from "../replay/flow";
import type { LoggedTurn } from "../replay/logged-turns";
import { changedField, pathOf } from "../replay/names";
import type { Step } from "../replay/probed";
import type { Recording } from "../replay/recording";
import { blockerOf, callChain, distinctTurns } from "../stuck/blocker";
import { conditionBefore } from "../stuck/conditions";
import { timerOf } from "../stuck/timers";
import { blockerAt } from "../stuck/waits";
import { ANYTHING, APPENDS, calls, changes, CHANGES, TESTS, type Action } from "./actions";
import type { RankedSteps, Lead, Locator } from "./lead";
import { periodFrom, periodOf, waitOfRequest, whyNot, whyNotHere } from "./questions";
import { restoredBy } from "./raft-leads";

function has(turn: LoggedTurn | undefined, ...kinds: TraceEvent["kind"][]): boolean {
  return turn?.effects.some(({ kind }) => kinds.includes(kind)) === true;
}

/** The service's files are those that don't run when a server gets a reply that changes nothing for the service. */
function inService({ run }: Lead, action: Action): Action {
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

/** Returns the last step at which a server stored the value of a write: that of the lead if it names one, or any. */
function lastStore(lead: Lead, isAny = false): Step | undefined {
  const { run, event, subject } = lead;
  const writes = run.events.flatMap((each) => (each.kind === "invoke" && each.value ? each : []));
  const named = writes.filter((write) =>
    event?.kind === "apply" ? isIn(write, event.command) : write.n === subject.writeAt,
  );
  const stores = (step: Step): boolean => {
    const inputs = inputsOf(run, step).map(({ result }) => result);
    return (isAny || named.length === 0 ? writes : named).some((write) => isIn(write, inputs));
  };
  return lead.on().atEnd.last(inService(lead, CHANGES), stores);
}

/** Returns the condition that looked a request up in a table before it let a step run. */
function duplicateCheck(lead: Lead, store: Step | undefined): Step | undefined {
  const changed = lead
    .to(store)
    .steps(inService(lead, CHANGES))
    .map(({ probe }) => changedField(probe));
  const isLookup = ({ probe }: Step): boolean =>
    pathOf(probe)
      .slice(1)
      .some((name) => changed.includes(name)) && /[[(]/.test(probe.text);
  return conditionsOf(lead.run, store).find((test) => inputsOf(lead.run, test).some(isLookup));
}

function executedTwice(lead: Lead): RankedSteps {
  const store = lastStore(lead);
  // Any other write shows the same code, but its values would mislead.
  const other = store ?? lastStore(lead, true);
  const steps = [duplicateCheck(lead, other) ?? other, callerOf(lead.run, other), other];
  return store === undefined ? steps.map((step) => step && { ...step, position: -1 }) : steps;
}

/** The lead's event applies a write that had no effect, so the server or the clerk took it for a duplicate. */
function locateSkippedWrite(lead: Lead): RankedSteps {
  const check = duplicateCheck(lead, lastStore(lead, true));
  const own = lead.first([(probe) => probe === check?.probe]) ?? (check && { ...check, position: -1 });
  const invoke = lead.on().back("invoke", (write) => lead.event?.kind === "apply" && isIn(write, lead.event.command));
  return [own ?? lead.final(inService(lead, TESTS)), numbering(invoke)];
}

const snapshots: Locator = (lead) => {
  const all = lead.on().atEnd;
  const decodes = inService(lead, calls("decode"));
  return [restoredBy(lead, lead.last(decodes) ?? all.last(decodes)), all.last(inService(lead, calls("encode")))];
};

/** A reply comes from the code that wakes a request, unless the request's handler decides after it is woken. */
function replies(lead: Lead): RankedSteps {
  const { outline } = lead.run;
  const start = lead.last(inService(lead, calls("start")));
  const isInHandler = ({ probe }: Step): boolean =>
    outline.around(probe).at(-1) === outline.around(start?.probe ?? {}).at(-1);
  return [lead.steps(ANYTHING).findLast(isInHandler), lead.final(inService(lead, ANYTHING)), start];
}

/** Suspects what the clerk decided when its last request ended. */
function retries(lead: Lead): RankedSteps {
  const judged = lead.to(
    lead.last(TESTS, ({ turn }) => turn.trigger?.kind === "return" || turn.trigger?.kind === "noreply"),
  );
  return [judged.first(TESTS), judged.final(CHANGES), lead.last(calls("send"))];
}

/** A clerk counts its operations when one begins, or when one has ended. */
function numbering(clerk: Lead): Step | undefined {
  return clerk.back("invoke").first(CHANGES) ?? clerk.back("ok").final(TESTS);
}

export const SERVICE_RULE_LEADS: Partial<Record<RuleName, Locator>> = {
  "operation-executed-once": (lead) => (lead.is("bypasses-log") ? replies(lead) : executedTwice(lead)),
  "answered-when-applied": replies,
  "reads-see-all-writes": replies,
  "operations-mean-what-they-say": (lead) => [lastStore(lead)],
  "clerk-tries-on": retries,
  "snapshot-holds-the-service": (lead) => {
    const isRead = lead.is("repeated") || lead.first(inService(lead, calls("decode")));
    return [isRead ? undefined : lead.final(inService(lead, ANYTHING)), ...snapshots(lead)];
  },
};

const takesSnapshot: Locator = (lead) => [
  lead.last(inService(lead, calls("snapshot"))),
  lead.last(inService(lead, TESTS)),
];

/** These facts say more than a guessed rule, so they come first. */
export const SERVICE_FACT_LEADS: Record<string, Locator> = {
  "changed-retry": (lead) => [lead.last(calls("send")), numbering(lead)],
  "same-label": (lead) => {
    const [clerk, other] = lead.subject.nodes;
    const id = lead
      .on(clerk)
      .last(
        [(probe) => probe.kind === "write"],
        ({ turn, result }) => turn.previous === undefined && result.length > 1,
      );
    return [clerk === other ? undefined : id, numbering(lead), lead.last(calls("send"))];
  },
  "not-in-snapshot": (lead) => snapshots(lead).reverse(),
  "write-applied": locateSkippedWrite,
  "last-snapshot": takesSnapshot,
  "largest-field": (lead) => [snapshots(lead)[1], lead.last(inService(lead, CHANGES))],
};

export const SERVICE_LAW_LEADS: Record<string, Locator> = {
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

/** Finds where the apply of the lead's event left the path that wakes a request's handler. */
function locateMissedWakeUp(applied: Lead): RankedSteps {
  const { run, turn } = applied;
  if (turn === undefined) return [];
  const own = applied.probesOf(inService(applied, [() => true]));
  const missed = wakingPath(run).filter((branch) => !run.lines.branchesOf(turn).includes(branch));
  const target = missed
    .flatMap((branch) => own.find((probe) => run.outline.around(probe)[0] === branch) ?? [])
    .slice(0, 1);
  const later = periodFrom(applied, turn.n);
  const blocker = applied.fitting(conditionBefore(run, target, [turn])) ?? blockerOf(later, callChain(later, target));
  return [blocker, applied.final(inService(applied, TESTS))];
}

/** The lead's events are the request's end, its arrival, and the apply of its entry if there was one. */
const locateMissingReply: Locator = (lead) => [
  ...locateMissedWakeUp(lead.at(lead.subject.at.at(2))),
  waitOfRequest(lead),
  lead.final(inService(lead, TESTS)),
  lead.earlier.first(calls("start")) ?? lead.earlier.final(inService(lead, ANYTHING)),
];

function silentClerk(lead: Lead): RankedSteps {
  const period = periodOf(lead);
  const waits = period.openWaits();
  // A caller's wait begins after that of the function it calls, or in an earlier turn.
  const wait = waits.find(({ turn }) => turn === waits.at(-1)!.turn);
  return [...(wait === undefined ? whyNot(lead, calls("send")) : [blockerAt(period, wait)]), ...retries(lead)];
}

/** A leader that sends only when a timer fires either set that timer for the command, or wasn't prompted to send. */
function sentByTimer({ run, turn, earlier }: Lead): RankedSteps {
  const timer = timerOf(run, turn);
  if (timer?.turn === earlier.turn) return [timer];
  const appended = earlier.first(changes("log"));
  return [appended && { ...appended, says: timer?.says }, whyNotHere(earlier, APPENDS, 3), timer];
}

/** The leads by kind of fact. The first kind that a run has decides. */
export const OPERATION_LEADS: Record<string, Locator> = {
  "request-waits": locateMissingReply,
  "client-silent": silentClerk,
  "leader-refuses": locateMissingReply,
  "reply-not-taken": retries,
  "no-leader-asked": retries,
  "stuck-meanwhile": retries,
  "many-requests": (lead) => [...retries(lead), lead.back("invoke").first(ANYTHING)],
  "sent-by-timer": sentByTimer,
  "timer-waited": (lead) => [timerOf(lead.run, lead.turn)],
};
