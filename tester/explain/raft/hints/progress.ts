import type { Violation } from "../../../laws/violation";
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import { claimOf, hasConfirmed, isBelieved } from "../claimed-match";
import type { Finding, Findings } from "../findings";
import { isAboutProgress } from "../../ranking";
import type { RuleName } from "../rule";
import { lastIndex, termOfEntry, type Saved } from "../saved-state";
import type { Seen, SeenCall } from "../seen";
import type { World } from "../world";
import type { AppendRequest } from "../message";

/** The hints look only at this much of a run's end. */
const TAIL_US = 2_000_000;
/** No election timeout is shorter: it must be longer than a message takes there and back, µs. */
const TIMEOUT_MIN_US = 50_000;
/** What comes more often than this keeps an election timer from running out, µs. */
const OFTEN_US = 300_000;
/** This many failed attempts at the same thing are no accident. */
const AGAIN = 3;
/** This many elections at the same pace are no accident, even if a coarse ticker measures the timeouts. */
const ELECTIONS = 10;
/** Timers fire up to a millisecond late, µs. */
const SAME_US = 2_000;

/** Why a healthy majority makes no progress (Raft §5.2, §5.3): hints, the strongest first. */
export function progress(world: World, findings: Findings, violation: Violation): Finding[] {
  if (!isAboutProgress(violation)) return [];
  const hints = new ProgressHints(world, findings, violation);
  hints.heartbeats();
  hints.silence();
  hints.deposed();
  hints.replication();
  hints.timeouts();
  return hints.found;
}

class ProgressHints {
  readonly found: Finding[] = [];
  private readonly calls: SeenCall[];
  private readonly up: Seen[];
  private readonly since: number;

  constructor(
    private readonly world: World,
    private readonly findings: Findings,
    private readonly violation: Violation,
  ) {
    this.since = violation.atUs - TAIL_US;
    this.calls = [...world.calls.values()].filter(({ send }) => send.server < world.servers);
    this.up = [...world.seen.values()].filter(({ id, isUp }) => isUp && id < world.servers);
  }

  private add(rule: RuleName, { n, atUs }: { n: number; atUs: number }, servers: NodeId[], what: string): void {
    this.found.push({ rule, n, atUs, servers, what, isHint: true });
  }

  private name(id: NodeId): string {
    return this.findings.name(id);
  }

  /** Finds election timeouts that are always the same. */
  timeouts(): void {
    const armed = new Map<string, number>();
    const delays: EventOf<"arm">["delayUs"][] = [];
    const events = this.world.events;
    events.forEach((event, n) => {
      if (event.kind === "arm") armed.set(`${event.server} ${event.timer}`, event.delayUs);
      if (event.kind !== "fire") return;
      const next = events.slice(n + 1, n + 5).find((each) => each.kind === "send" && each.server === event.server);
      const isElection = next?.kind === "send" && this.world.requestOf(next)?.kind === "vote";
      const delay = armed.get(`${event.server} ${event.timer}`);
      if (isElection && delay !== undefined) delays.push(delay);
    });
    // A shorter timer only checks whether an election is due.
    if (delays.length < AGAIN || new Set(delays).size > 1 || delays[0] < TIMEOUT_MIN_US) return this.pace();
    const what = `all ${delays.length} elections begin after the same timeout of ${Math.round(delays[0] / 1000)} ms`;
    const { n, atUs } = this.violation;
    const servers = this.up.map(({ id }) => id);
    this.found.unshift({ rule: "timeouts-differ", n, atUs, servers, what, isHint: true });
  }

  /** Every election of every server follows its last one after the same time, whatever timer measures that. */
  private pace(): void {
    const times = new Map<NodeId, number[]>();
    for (const { send, request, isProbe } of this.calls) {
      if (request?.kind !== "vote" || isProbe) continue;
      const own = times.get(send.server) ?? [];
      times.set(send.server, own);
      if (own.at(-1) !== send.atUs) own.push(send.atUs);
    }
    const last = [...times.values()].map((own) => own.slice(-ELECTIONS));
    const gaps = last.flatMap((own) => own.slice(1).map((atUs, i) => atUs - own[i]));
    if (last.length < 2 || last.some(({ length }) => length < ELECTIONS)) return;
    if (Math.max(...gaps) - Math.min(...gaps) > SAME_US || gaps[0] < TIMEOUT_MIN_US) return;
    const what = `the last ${ELECTIONS} elections of every server begin ${Math.round(gaps[0] / 1000)} ms after one another`;
    this.add("timeouts-differ", this.violation, [...times.keys()], what);
  }

  /** Somebody stands for election although a leader was there. */
  heartbeats(): void {
    const { law } = this.violation;
    if (law !== "calm" && law !== "leader" && law !== "same-term" && law !== "agreement") return;
    for (const call of this.calls) {
      if (call.request?.kind !== "vote" || call.isProbe) continue;
      const { server, atUs } = call.send;
      const reign = this.reignAt(call.send.n, server);
      if (reign === undefined || this.isHurtBetween(reign.n, call.send.n, reign.server, server)) continue;
      const sent = this.calls.filter(
        ({ send, request }) =>
          send.server === reign.server && send.to === server && send.n < call.send.n && request?.kind !== "vote",
      );
      const last = sent.at(-1);
      const gapMs = Math.round((atUs - (last?.send.atUs ?? reign.atUs)) / 1000);
      const name = this.name(server);
      const leader = this.name(reign.server);
      const what =
        gapMs >= 150
          ? `${leader}, leader of term ${reign.term}, has sent ${name} nothing for ${gapMs} ms when ${name} stands for election`
          : `${name} stands for election ${gapMs} ms after a message from ${leader}, leader of term ${reign.term}`;
      this.add("heartbeats-keep-the-peace", call.send, [reign.server, server], what);
      return;
    }
  }

  /** Returns the leader at an event, unless a server has stood for election since it won. */
  private reignAt(n: number, but: NodeId): EventOf<"state"> | undefined {
    for (let i = n - 1; i >= 0; i--) {
      const event = this.world.events[i];
      if (event.kind === "state" && event.isLeader && event.server !== but) return event;
      if (event.kind === "send" && this.world.requestOf(event)?.kind === "vote") return undefined;
    }
    return undefined;
  }

  private isHurtBetween(from: number, to: number, a: NodeId, b: NodeId): boolean {
    return this.world.events.slice(from, to).some((event) => {
      if (event.kind === "crash" || event.kind === "pause") return event.server === a || event.server === b;
      if (event.kind === "lose" && event.part === "request") return event.from === a && event.to === b;
      return event.kind === "fault" && event.fault > 0;
    });
  }

  /** Servers that hear of no leader, and don't stand for election. */
  silence(): void {
    if (this.calls.length === 0 || this.world.requests === 0) return;
    for (const server of this.up.filter(({ isLeader }) => !isLeader)) {
      const requests = this.calls.filter(({ request }) => request !== undefined);
      const stood = requests
        .filter(({ send, request }) => send.server === server.id && request!.kind === "vote")
        .at(-1);
      // Any message from a server that doesn't lead may be a request for a vote.
      const spoke = this.calls.filter(({ send }) => send.server === server.id).at(-1)?.send;
      // A leader that can't be read may be of any term.
      const led = this.calls
        .filter(({ send, request, delivery, isByLeader }) => {
          if (send.to !== server.id || delivery === undefined || request?.kind === "vote") return false;
          return request === undefined ? isByLeader : request.term >= server.term;
        })
        .at(-1);
      const changed = this.lastChange(server.id);
      const since = [changed, spoke, led?.delivery!.at].reduce((a, b) => ((b?.atUs ?? -1) > (a?.atUs ?? -1) ? b : a));
      if (since === undefined || since.kind === "pause" || since.atUs > this.since) continue;
      this.addSilent(server, stood, since, this.lateRequests(server, since.atUs));
    }
  }

  /** Requests of earlier terms that a server has got since, copies too. */
  private lateRequests({ id, term }: Seen, sinceUs: number): EventOf<"deliver">[] {
    return this.world.events.filter((event): event is EventOf<"deliver"> => {
      if (event.kind !== "deliver" || event.server !== id || event.atUs <= sinceUs) return false;
      return (this.world.requestOf(event)?.term ?? Infinity) < term;
    });
  }

  /**
   * Finds a former leader that never stands again, while all other servers do so repeatedly. It didn't restart its election
   * timer when it stepped down.
   */
  deposed(): void {
    for (const server of this.up.filter(({ isLeader, led }) => !isLeader && led.size > 0)) {
      const { id, led, stood } = server;
      if (Math.max(...stood) > Math.max(...led)) continue;
      const since = this.lastRespite(id);
      if (since === undefined || since.kind === "pause" || since.atUs > this.since) continue;
      const others = this.calls.filter(({ send, request, isProbe }) => {
        return request?.kind === "vote" && !isProbe && send.server !== id && send.n > since.n;
      });
      const rivals = this.up.filter((each) => each.id !== id && !each.isLeader);
      const stands = ({ id }: Seen): boolean => others.filter(({ send }) => send.server === id).length >= AGAIN;
      if (rivals.length === 0 || !rivals.every(stands)) continue;
      this.stepsDown(server, since);
    }
  }

  /** A server that has led doesn't stand any more after an event. */
  private stepsDown({ id, led }: Seen, { n, atUs }: TraceEvent): void {
    const what = `${this.name(id)}, which led term ${Math.max(...led)}, steps down, and stands for no election after that`;
    this.found.unshift({ rule: "leader-steps-down", n, atUs, servers: [id], what, isHint: true });
  }

  /** The last event after which a server had to wait for a whole election timeout again. */
  private lastRespite(id: NodeId): TraceEvent | undefined {
    const answers = new Set(
      this.calls.flatMap(({ send, request, reply, answer }) => {
        const isRefusal = request?.kind === "vote" && reply?.yes === false;
        return send.to === id && answer !== undefined && !isRefusal ? [answer.n] : [];
      }),
    );
    const kinds: readonly TraceEvent["kind"][] = ["boot", "pause", "resume"];
    return this.world.events
      .filter((event) => {
        if (!("server" in event) || event.server !== id) return false;
        return kinds.includes(event.kind) || (event.kind === "state" && event.isLeader) || answers.has(event.n);
      })
      .at(-1);
  }

  /** Returns the event at which a server last booted, resumed, or changed its term or role. */
  private lastChange(id: NodeId): TraceEvent | undefined {
    const kinds: readonly TraceEvent["kind"][] = ["state", "boot", "pause", "resume"];
    return this.world.events
      .filter((event) => kinds.includes(event.kind) && "server" in event && event.server === id)
      .at(-1);
  }

  /** `late`: requests of earlier terms that it has got since. */
  private addSilent(
    server: Seen,
    stood: SeenCall | undefined,
    since: TraceEvent,
    late: readonly EventOf<"deliver">[],
  ): void {
    const { id, led, term } = server;
    const name = this.name(id);
    const add = (rule: RuleName, what: string, isFirst: boolean): void => {
      const finding: Finding = { rule, n: since.n, atUs: since.atUs, servers: [id], what, isHint: true };
      this.found[isFirst ? "unshift" : "push"](finding);
    };
    const times = late.map(({ atUs }) => atUs);
    const gaps = times.map((atUs, i) => (times[i + 1] ?? this.violation.atUs) - atUs);
    if (late.length >= AGAIN && Math.max(...gaps) < OFTEN_US) {
      const from = this.name(late.at(-1)!.from);
      const what = `${name}, in term ${term}, gets messages of an earlier term from ${from} all the time, and stands for no election`;
      add("timer-reset-by-the-right-things", what, true);
    } else if (led.size > 0 && (stood?.request?.term ?? 0) <= Math.max(...led)) {
      this.stepsDown(server, since);
    } else {
      const again = stood?.request?.term === term ? " again" : "";
      const what = `${name}, in term ${term}, hears from no leader after this, and doesn't stand for election${again}`;
      add("candidate-tries-again", what, stood?.request?.term === term);
    }
  }

  /** A leader, and followers that don't get, or don't apply, what it has. */
  replication(): void {
    const leader = this.up.filter(({ isLeader }) => isLeader).sort((a, b) => b.term - a.term)[0];
    if (leader === undefined) return;
    /** The index that each follower has confirmed to the leader. */
    const heard: number[] = [];
    let told = 0;
    for (const follower of this.up) {
      if (follower === leader) continue;
      const sent = this.calls.filter(({ send, request }) => {
        return send.server === leader.id && send.to === follower.id && request?.term === leader.term;
      });
      this.refusals(leader, follower, sent);
      this.missingSnapshot(leader, follower, sent);
      const { matched, known, returned } = replicationOf(follower, sent);
      heard.push(returned);
      told = sent.reduce((most, { request }) => Math.max(most, commitIn(request)), told);
      this.starving(leader, follower, sent, matched);
      const isStored = follower.savesNothing || follower.disk === undefined || lastIndex(follower.disk) >= matched;
      // After a restart, the service has what the snapshot covers.
      const applied = Math.max(follower.applied, follower.booted?.base ?? 0);
      if (Math.min(known, matched) > applied && isStored && !this.world.hasGaps) {
        const what = `${this.name(follower.id)} has stored entries up to index ${matched}, was told that ${known} is committed, and has applied up to index ${applied}`;
        this.add("applied-once-in-order", this.violation, [follower.id], what);
      } else if (matched > applied && this.isSilentOn(leader, told, sent)) {
        const what = `${this.name(leader.id)} has applied up to index ${leader.applied}, and its messages never say more than leaderCommit ${told}`;
        this.add("commit-told-to-followers", this.violation, [leader.id, follower.id], what);
      }
    }
    this.uncommitted(leader, this.world.reachedWith(heard), told);
  }

  /** A majority has confirmed the index `stored`, and the leader hasn't applied it. `told` is its highest leaderCommit. */
  private uncommitted(leader: Seen, stored: number, told: number): void {
    // Copies of an earlier term's entries commit nothing by themselves (Raft §5.4.2).
    const isOwn = leader.disk !== undefined && termOfEntry(leader.disk, stored) === leader.term;
    if (stored > leader.applied && isOwn) {
      const what = `${this.name(leader.id)}, leader of term ${leader.term}, has been told by a majority that index ${stored} is stored, and has applied up to index ${leader.applied}`;
      this.add(told >= stored ? "applied-once-in-order" : "majority-commits", this.violation, [leader.id], what);
    }
  }

  /** Whether a leader has applied more than it ever says, and had occasion to say it. */
  private isSilentOn({ id }: Seen, told: number, sent: readonly SeenCall[]): boolean {
    const { events } = this.world;
    const beyond = events.find((event) => event.kind === "apply" && event.server === id && event.index > told);
    if (beyond === undefined) return false;
    const tells = ({ request }: SeenCall): boolean => {
      if (request?.kind === "append") return request.leaderCommit !== null;
      return request?.kind === "heartbeat" && request.leaderCommit !== undefined;
    };
    return sent.filter((call) => tells(call) && call.send.n > beyond.n).length >= AGAIN;
  }

  /** A follower that answers lacks entries, and is sent none (Raft §5.3). */
  private starving(leader: Seen, follower: Seen, sent: readonly SeenCall[], matched: number): void {
    const last = sent.filter(({ send, delivery }) => send.atUs > this.since && delivery !== undefined);
    const isEmpty = ({ request, reply }: SeenCall): boolean => {
      if (request?.kind === "heartbeat") return !request.isLoaded;
      return request?.kind === "append" && request.entries.length === 0 && reply?.yes !== false;
    };
    if (!this.world.sees.append || last.length < AGAIN || !last.every(isEmpty)) return;
    if (Math.max(matched, follower.applied) >= leader.applied) return;
    const [from, to] = [this.name(leader.id), this.name(follower.id)];
    const next = Math.max(matched, follower.applied) + 1;
    const claim = claimOf(this.world, { leader: leader.id, term: leader.term, follower: follower.id, index: next });
    if (claim !== undefined) {
      const what = `${to} tells ${from} that it has entries up to index ${claim.upTo} when it has been sent them up to index ${claim.sent}, and gets no more`;
      return this.add("match-index-is-acknowledged", claim.at, [follower.id, leader.id], what);
    }
    const what = `${from} has applied up to index ${leader.applied}, ${to} has confirmed no more than index ${matched}, and ${from} sends it only messages without entries`;
    this.add("next-index-backs-up", last[0].send, [leader.id, follower.id], what);
  }

  private refusals(leader: Seen, follower: Seen, sent: readonly SeenCall[]): void {
    const refused = sent.filter(
      ({ request, reply, send }) =>
        request?.kind === "append" && reply?.yes === false && reply.term === request.term && send.atUs > this.since,
    );
    const indices = refused.map(({ request }) => (request as { prevLogIndex: number }).prevLogIndex);
    const last = indices.at(-1);
    if (last === undefined || indices.filter((index) => index === last).length < AGAIN) return;
    const first = refused.find(({ request }) => (request as { prevLogIndex: number }).prevLogIndex === last)!;
    const { id, disk } = follower;
    const [to, from] = [this.name(id), this.name(leader.id)];
    const request = first.request as AppendRequest;
    if (last === 0 || hasPrevious(disk, request)) {
      const [rule, entry] = wrongRefusal(follower, request);
      const what = `${to} refuses again and again what ${from} sends after index ${last}, ${entry}`;
      return this.add(rule, first.send, [id, leader.id], what);
    }
    const claim = claimOf(this.world, { leader: leader.id, term: leader.term, follower: id, index: last });
    if (claim !== undefined && isBelieved(this.world, claim) !== false) {
      const what = `${to} tells ${from} that it has entries up to index ${claim.upTo} when it has been sent them up to index ${claim.sent}, and then refuses what comes after index ${last}`;
      return this.add("match-index-is-acknowledged", claim.at, [id, leader.id], what);
    }
    // If the follower has lost an entry that it had confirmed, the leader isn't to blame.
    if (hasConfirmed(this.world, id, last)) return;
    const what = `${from} sends ${to} entries after index ${last}, is refused, and sends them after index ${last} again`;
    const isGone = leader.disk !== undefined && disk !== undefined && leader.disk.base > lastIndex(disk);
    const rule = isGone ? "snapshot-sent-where-entries-are-gone" : "next-index-backs-up";
    this.add(rule, first.send, [leader.id, id], what);
  }

  private missingSnapshot(leader: Seen, follower: Seen, sent: readonly SeenCall[]): void {
    const installs = sent.filter(({ request, reply }) => request?.kind === "install" && reply !== undefined);
    const index = (call: SeenCall): number => (call.request as { lastIncludedIndex: number }).lastIncludedIndex;
    const last = installs.at(-1);
    if (last === undefined) return;
    const same = installs.filter((call) => index(call) === index(last));
    // Where the leader's own log can't be read, there may be none after it.
    if (leader.disk === undefined || lastIndex(leader.disk) <= index(last)) return;
    if (same.length < AGAIN || sent.some(({ request, send }) => request?.kind === "append" && send.n > same[1].send.n))
      return;
    const what = `${this.name(leader.id)} sends ${this.name(follower.id)} the snapshot up to index ${index(last)} again and again, and not the entries after it`;
    this.add("snapshot-sent-where-entries-are-gone", same[1].send, [leader.id, follower.id], what);
  }
}

/**
 * Sums up the calls of a leader to a follower in its current life: the index that the follower has `matched`, the leaderCommit
 * that is `known` to it, and the highest index whose success has `returned` to the leader.
 */
function replicationOf(
  follower: Seen,
  sent: readonly SeenCall[],
): { matched: number; known: number; returned: number } {
  let [matched, known, returned] = [0, 0, 0];
  for (const { request, reply, delivery, isReturned } of sent) {
    if (delivery?.incarnation !== follower.incarnation) continue;
    known = Math.max(known, commitIn(request));
    if (request?.kind !== "append") continue;
    // The follower may have had that entry, and lost it since.
    if (reply?.yes === false && reply.term === request.term) matched = Math.min(matched, request.prevLogIndex - 1);
    if (reply?.yes !== true) continue;
    const end = request.prevLogIndex + request.entries.length;
    matched = Math.max(matched, end);
    if (isReturned) returned = Math.max(returned, end);
  }
  return { matched, known, returned };
}

function hasPrevious(log: Saved | undefined, { prevLogIndex, prevLogTerm }: AppendRequest): boolean {
  return log !== undefined && termOfEntry(log, prevLogIndex) === prevLogTerm;
}

/** A follower refuses entries although it has the previous one. Returns the likely rule, and words for that entry. */
function wrongRefusal({ disk, booted, incarnation }: Seen, request: AppendRequest): [RuleName, string] {
  const { prevLogIndex: prev } = request;
  if (prev < (disk?.base ?? 0)) return ["positions-count-the-snapshot", "which its snapshot covers"];
  if (prev === 0) return ["previous-entry-checked", "before which there is none"];
  if (prev === disk?.base) return ["positions-count-the-snapshot", "the last one that its snapshot covers"];
  if (incarnation > 1 && hasPrevious(booted, request))
    return ["restored-as-saved", "which it had saved before its restart"];
  return ["previous-entry-checked", "which is on its disk"];
}

/** Returns a message's leaderCommit. It is NaN if it can't be read: every comparison then fails, and no hint mentions it. */
function commitIn(request: SeenCall["request"]): number {
  if (request?.kind === "append") return request.leaderCommit === undefined ? NaN : (request.leaderCommit ?? 0);
  return request?.kind === "heartbeat" ? (request.leaderCommit ?? 0) : 0;
}
