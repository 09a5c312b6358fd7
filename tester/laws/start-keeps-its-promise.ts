/**
 * The law that `start` tells the truth: about being leader, about the term, and about the index that a command will
 * have.
 *
 * A turn is a server's handling of one input. The trace lists a turn's effects first and the server's new `getState`
 * result last, so in mid-turn the known term and role may be outdated. Some violations are therefore held until the
 * turn ends. A violation's `clause` names a milder case that a course may choose not to check.
 */
import { canonical } from "../engine/trace/canonical";
import { nameIn, type Naming, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";
import { brief } from "../engine/trace/brief";
import type { ViolationDetails, Law } from "./law";

/** The kinds of events that can occur in the middle of a server's turn. */
const EFFECTS: ReadonlySet<TraceEvent["kind"]> = new Set([
  "send",
  "answer",
  "arm",
  "disarm",
  "save",
  "apply",
  "applySnapshot",
  "started",
  "log",
]);

/** What `getState` and `start` have reported for one server since its boot. */
interface ServerRecord {
  term: number;
  isLeader: boolean;
  /** The last index that `start` returned in `term`, or 0. */
  lastIndex: number;
  /** The commands that `start` accepted in `term`, by index. */
  promised: Map<number, string>;
}

/**
 * Checks the results of `start`. `start` may claim leadership only if `getState` agrees, and must return consecutive
 * indices within a term. If the server is still the leader when it applies an index, it must apply the command that it
 * accepted for that index (Leader Append-Only, Raft §5.3).
 */
export const startKeepsItsPromise: Law = {
  name: "start-keeps-its-promise",
  title: "The result of start is correct",
  source: "Raft §5.3",
  kind: "other",
  fold: (run) => {
    const records = new Map<NodeId, ServerRecord>();
    /** The servers whose latest input was a call to `start`. */
    const isInStartTurn: boolean[] = [];
    const lastCommand = new Map<NodeId, string>();
    // A turn's effects are recorded before its final state, and a leader may step down and then apply another leader's
    // entry. So a violation counts only if the server is still the leader when its turn ends.
    let heldViolation: ViolationDetails | undefined;
    const checkStarted = (event: EventOf<"started">): ViolationDetails | undefined => {
      const record = records.get(event.server)!;
      // In a language with threads, `start` may block, and the server's role may change before it returns.
      if (!isInStartTurn[event.server] && !isLeaderOf(record, event.term)) return undefined;
      const finding = checkStartResult(record, event, lastCommand.get(event.server)!, run);
      if (finding === undefined || record.isLeader || record.term !== event.term) return finding;
      // `start` claims leadership of the current term, but the last `getState` didn't. A thread that polls its votes
      // may have won earlier in this turn, in which case the turn ends with a new state. So hold the violation until
      // then.
      heldViolation ??= { ...finding, n: event.n, atUs: event.atUs };
      return undefined;
    };
    return weakenAfterStall(new LeadershipClaims(run), (event) => {
      // Resolve a held violation: drop it if the server's state changed in that turn, and report it once the turn is
      // over.
      if (heldViolation !== undefined) {
        const isSameServer = "server" in event && event.server === heldViolation.servers[0];
        const hasNewState = isSameServer && event.kind === "state";
        // A crash in mid-turn hides the server's final state. The server may have stepped down, so drop the violation.
        const isCutOff = isSameServer && event.kind === "crash" && event.cut > 0;
        const continuesTurn = isSameServer && EFFECTS.has(event.kind);
        if (hasNewState || isCutOff) heldViolation = undefined;
        else if (!continuesTurn) return heldViolation;
      }
      switch (event.kind) {
        case "boot":
          records.set(event.server, { term: 0, isLeader: false, lastIndex: 0, promised: new Map() });
          return undefined;
        case "start":
          isInStartTurn[event.server] = true;
          lastCommand.set(event.server, canonical(event.command));
          return undefined;
        case "started":
          return checkStarted(event);
        case "deliver":
        case "return":
        case "noreply":
        case "fire":
        case "snapshot":
          isInStartTurn[event.server] = false;
          return undefined;
        case "state":
          return recordState(records.get(event.server)!, event);
        case "apply":
          heldViolation ??= checkApply(records.get(event.server)!, event, run);
          return undefined;
        default:
          return undefined;
      }
    });
  },
};

type LawFold = ReturnType<Law["fold"]>;

/**
 * Uses `check` until the tester first stalls (holds back) a thread, and only the weaker check of `claims` from then on.
 */
function weakenAfterStall(claims: LeadershipClaims, check: LawFold): LawFold {
  let hasStalls = false;
  return (event) => {
    const { kind } = event;
    if (kind === "state" && event.isLeader) claims.noteLeader(event);
    hasStalls ||= kind === "stall";
    if (!hasStalls) return check(event);
    return kind === "started" ? claims.check(event) : undefined;
  };
}

/** Checks `start` in a run with stalls, where the latest result of `getState` may be outdated. */
class LeadershipClaims {
  private readonly leaders = new Map<number, NodeId>();

  constructor(private readonly run: Naming) {}

  noteLeader({ term, server }: EventOf<"state">): void {
    this.leaders.set(term, server);
  }

  check({ server, index, term, isLeader }: EventOf<"started">): ViolationDetails | undefined {
    if (!isLeader) return undefined;
    const leader = this.leaders.get(term) ?? server;
    if (leader === server) return undefined;
    // A server that has led a later term is right to accept the command, and only names the wrong term.
    const hasLedSince = [...this.leaders].some(([later, id]) => id === server && later > term);
    return {
      ...(hasLedSince && { clause: "term-of-start" }),
      servers: [server, leader],
      what: `${nameIn(this.run, server)}'s start() reports that it leads term ${term}, but ${nameIn(this.run, leader)} is the leader of that term.`,
      expected: "isLeader: false",
      got: `isLeader: true, index ${index}, term ${term}`,
    };
  }
}

function isLeaderOf(record: ServerRecord, term: number): boolean {
  return record.isLeader && record.term === term;
}

/**
 * Checks one result of `start` against the server's role, term and previous index, and records the accepted command.
 */
function checkStartResult(
  record: ServerRecord,
  event: EventOf<"started">,
  command: string,
  run: Naming,
): ViolationDetails | undefined {
  if (!event.isLeader) return undefined;
  const { server, index, term } = event;
  const name = nameIn(run, server);
  const buildMismatch = (expected: string): ViolationDetails => ({
    servers: [server],
    what: `${name}'s start() reports that it leads term ${term}, but getState disagrees.`,
    expected,
    got: `isLeader: true, index ${index}, term ${term}`,
  });
  if (!record.isLeader) return buildMismatch(`isLeader: false (${name} isn't the leader in term ${record.term})`);
  const expected = record.lastIndex + 1;
  if (record.lastIndex > 0 && index !== expected) {
    return {
      servers: [server],
      what: `In term ${record.term}, ${name} assigns index ${index} to a command, right after index ${record.lastIndex}.`,
      expected: `index ${expected}`,
      got: `index ${index}`,
    };
  }
  record.lastIndex = index;
  record.promised.set(index, command);
  return term === record.term ? undefined : { ...buildMismatch(`term ${record.term}`), clause: "term-of-start" };
}

function recordState(record: ServerRecord, event: EventOf<"state">): undefined {
  if (event.term !== record.term || !event.isLeader) {
    record.lastIndex = 0;
    record.promised.clear();
  }
  record.term = event.term;
  record.isLeader = event.isLeader;
  return undefined;
}

/** Checks that a leader applies the command that it accepted for this index in its current term. */
function checkApply(record: ServerRecord, event: EventOf<"apply">, run: Naming): ViolationDetails | undefined {
  const { server, index } = event;
  const promised = record.promised.get(index);
  if (promised === undefined) return undefined;
  const got = canonical(event.command);
  if (promised === got) return undefined;
  const name = nameIn(run, server);
  return {
    servers: [server],
    what: `${name} leads term ${record.term}, but at index ${index} it applied a different command than start() accepted.`,
    expected: brief(promised),
    got: brief(got),
  };
}
