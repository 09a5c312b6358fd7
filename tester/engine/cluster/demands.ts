/**
 * What a scenario can require of a cluster. For progress, such as "elect a leader" or "agree on a command", it provokes
 * and waits, and the monitor judges (progress.ts). Only a healthy majority (healthy-majority.ts) must make progress. In
 * this file, `members` are the servers of that majority.
 */
import type { Disk } from "./disk";
import { utf8Bytes } from "../../base/platform/utf8";
import { brief } from "../trace/brief";
import { canonical, canonicalOf } from "../trace/canonical";
import type { DemandName, JsonText, NodeId, TrafficMeasure } from "../trace/event";
import type { Voters } from "../trace/voters";
import type { ClusterEngine } from "./cluster";
import { playFailovers } from "./failovers";
import type { Started } from "./host";
import { withSlack } from "./idle-limits";
import type { LimitUse } from "./limit-uses";
import type { Awaited, Debt, Shortfall } from "./progress";

/** The servers that must apply a command before it counts as agreed. */
type Quorum =
  /** Every server that is currently healthy. */
  | "everyone"
  /** A majority of the cluster. */
  | "majority";

/** The options of `demands.agree`. */
export interface AgreeOptions {
  by?: Quorum;
  /** Pads the command to this size. */
  sizeBytes?: number | undefined;
  /** The command to submit, if its value matters. It must differ from all other commands in the run. */
  command?: unknown;
}

/** What `demands.atMost` or `demands.atLeast` has counted. A plain string stands for `text` alone. */
export interface Counted extends TrafficMeasure {
  /** The words that follow the number in a failure, such as `messages from S0 to S1 in 3 s`. */
  text: string;
}

function toCounted(what: string | Counted): Counted {
  return typeof what === "string" ? { text: what } : what;
}

/** Thrown when a scenario demands progress that even a correct program may be unable to make, given the run so far. */
export class PreconditionError extends Error {}

function ifAccepted(started: Started | undefined): Started | undefined {
  return started?.isLeader === true ? started : undefined;
}

/**
 * The requirements that a scenario can place on a cluster, with time limits that every correct program meets. An unmet
 * requirement fails the run. Require progress only while a majority is healthy.
 */
export class Demands {
  /** The commands that `agree` has submitted, as canonical JSON. */
  private readonly submitted = new Set<JsonText>();
  /** How often a leader has accepted a second or later copy of a command from `agree`. */
  private retries = 0;

  constructor(private readonly cluster: ClusterEngine) {}

  /** The servers that the requirements apply to. */
  protected get servers(): readonly NodeId[] {
    if ((this.cluster.groups?.length ?? 1) > 1)
      throw new Error("this scenario has groups, so it must name one: use groups.demands or groups.answer");
    return this.cluster.servers;
  }

  private get voters(): Voters {
    return this.cluster.votersOf(this.servers);
  }

  /** Returns the members that are sure to vote. Only they must apply entries, and share the leader's term. */
  private votersAmong(members: readonly NodeId[]): NodeId[] {
    return this.voters.possible.votersAmong(members);
  }

  /**
   * Returns the healthy majority, which must make progress now.
   *
   * @throws Error if there is none, which is a bug in the scenario and not in the submission
   */
  owing(): NodeId[] {
    const { cluster } = this;
    const members = cluster.healthy(this.servers);
    if (members === undefined) throw new Error("this scenario demands progress while no majority is healthy");
    if (cluster.isLossy && this.voters.possible.isBare(members)) {
      throw new Error("this scenario demands progress from a bare majority on a lossy network");
    }
    if (!this.voters.possible.isMadeBy(members.filter((id) => cluster.remembers(id))))
      throw new PreconditionError("this scenario demands progress while too few healthy servers remember the log");
    if (cluster.network.isBlocked(members))
      throw new Error("this scenario demands progress while it is holding messages");
    return members;
  }

  /**
   * Requires the healthy majority to elect a leader (Raft §5.2), and returns the leader as soon as there is one.
   *
   * @param options `graceMs` is extra time before the usual limit starts
   */
  async leader({ graceMs }: { graceMs?: number } = {}): Promise<NodeId> {
    const { cluster } = this;
    if (graceMs !== undefined)
      await cluster.waitUpTo(graceMs, () => cluster.claimant(cluster.healthy(this.servers)) !== undefined);
    const members = this.owing();
    const debt = this.owe("leader", members);
    if (!(await debt.wait(() => cluster.claimant(members) !== undefined))) {
      const ofWhom = members.length < this.voters.committed.size ? ` of ${this.describeMinority(members)}` : "";
      debt.miss({ servers: members, owed: `a leader${ofWhom}`, got: "none", isTie: this.isHalf(members) || undefined });
    }
    return cluster.claimant(members)!;
  }

  /** @internal Starts the clock for a leader to accept a safe change of voters. */
  change(): Debt {
    return this.owe("change of voters", this.cluster.healthy() ?? this.servers);
  }

  private owe(awaited: Awaited, members: readonly NodeId[]): Debt {
    return this.cluster.owe(awaited, { servers: this.servers, members });
  }

  /**
   * @param countMax the number of failovers if the first hundred leave a doubt
   * @internal Replaces the leader many times, and requires that this hardly ever takes longer than `leader` allows. The
   * scenario needs `judgesRate`.
   */
  failovers(countMax: number): Promise<void> {
    return playFailovers(this.cluster, this.owe("leader", this.servers).limitMs, countMax);
  }

  /**
   * Requires a leader whose term all healthy servers share, and then no election for `forMs` (Raft §5.2). Returns the
   * leader.
   */
  async calm(forMs: number): Promise<NodeId> {
    const { cluster } = this;
    const firstTerm = cluster.server(await this.leader()).term;
    const sinceUs = cluster.nowUs;
    const debt = this.owe("same-term", this.owing());
    await cluster.sleep(debt.limitMs);
    const members = this.owing();
    const leader = await this.leader();
    const { term } = cluster.server(leader);
    const inOtherTerm = (): NodeId[] =>
      cluster.differences.ownTerms === undefined
        ? this.votersAmong(members).filter((id) => cluster.server(id).term !== term)
        : [];
    // A leader that has replaced the first one may have won just now, so it gets the same time to announce its term.
    if (term !== firstTerm && inOtherTerm().length > 0)
      await cluster.waitUpTo(debt.limitMs, () => inOtherTerm().length === 0);
    if (inOtherTerm().length > 0) debt.miss({ servers: inOtherTerm(), leader, term });
    if (term === firstTerm && cluster.differences.ownTerms === undefined) this.noteSettling(members, sinceUs, debt);
    await this.keeps(leader, forMs);
    return leader;
  }

  /** Notes how long after `sinceUs` the last of these servers changed its term or role. */
  private noteSettling(members: readonly NodeId[], sinceUs: number, { limitMs }: Debt): void {
    const voters = this.votersAmong(members);
    const last = this.cluster.events?.filter((event) => event.kind === "state" && voters.includes(event.server)).at(-1);
    const value = Math.max(0, (last?.atUs ?? 0) - sinceUs) / 1_000;
    this.noteLimit({ what: "ms until all servers are in the leader's term", value, limit: limitMs });
  }

  /** Requires the leader to stay in its term for `forMs`, because no server has a reason to start an election. */
  async keeps(leader: NodeId, forMs: number): Promise<void> {
    const { cluster } = this;
    const server = cluster.server(leader);
    const { term } = server;
    const debt = this.owe("calm", cluster.healthy(this.servers) ?? this.servers);
    if (await cluster.untilOver(() => !server.isLeader || server.term !== term, forMs))
      debt.miss({ servers: [leader], leader, term });
  }

  /**
   * Returns the healthy servers if they are fewer than a majority by count, and otherwise an empty list. Such servers
   * can be healthy only under a voting rule that lets them act, such as weighted votes.
   */
  private findHealthyMinority(): NodeId[] {
    const members = this.cluster.healthy() ?? [];
    return members.length < this.cluster.majority ? members : [];
  }

  /** Whether these servers are exactly half of the voters. */
  private isHalf(members: readonly NodeId[]): boolean {
    const { committed } = this.voters;
    return 2 * committed.votersAmong(members).length === committed.voters.length;
  }

  private describeMinority(members: readonly NodeId[]): string {
    return this.isHalf(members) ? "half of the cluster" : this.cluster.name(...members);
  }

  /**
   * Requires that none of these servers becomes leader for `forMs`, because no majority can elect them. An existing
   * leader may remain leader, and a candidate may win an election that it began before it was cut off.
   */
  async noLeader(among: readonly NodeId[], forMs: number): Promise<void> {
    const { cluster } = this;
    // The voting rule lets these few servers elect a leader, so require the opposite: that they do.
    if (this.findHealthyMinority().some((id) => among.includes(id))) {
      await this.leader();
      return;
    }
    const leadershipKey = (id: NodeId): string => `${id} ${cluster.server(id).isLeader} ${cluster.server(id).term}`;
    const initialStates = new Set(among.map(leadershipKey));
    const findNewLeader = (): NodeId | undefined =>
      among.find(
        (id) => cluster.server(id).isLeader && !initialStates.has(leadershipKey(id)) && !cluster.mayHaveVotes(id),
      );
    if (await cluster.untilOver(() => findNewLeader() !== undefined, forMs)) {
      const id = findNewLeader()!;
      const expected = `no new leader among ${cluster.name(...among)}, because they aren't a majority`;
      cluster.unmet("no-leader-without-majority", [id], expected, this.standing(among));
    }
  }

  /** Submits a new command, retrying until the healthy servers have applied it. Returns the command's index. */
  async agree(label: string, options: AgreeOptions = {}): Promise<number> {
    const { cluster } = this;
    const members = this.owing();
    const command = options.command ?? cluster.command(label, options.sizeBytes);
    const whoApplies =
      options.by === "majority"
        ? "a majority applies"
        : `all healthy ${this.voters.mayChange ? "voters" : "servers"} apply`;
    cluster.step(`submit ${JSON.stringify(label)} and wait until ${whoApplies} it`);
    const debt = this.owe("new command", members);
    const attempts: Started[] = [];
    // Computed once, because the condition below runs after every event.
    const canonicalCommand = canonicalOf(command);
    this.submitted.add(canonicalCommand);
    const findAgreedAttempt = (): Started | undefined => {
      const { voters, needed } = this.findRequiredAppliers(members, options);
      return attempts.find(({ index }) => this.filterByApplied(voters, index, canonicalCommand).length >= needed);
    };
    while (!debt.isOverdue) {
      const leader = cluster.claimant(members);
      const term = leader === undefined ? undefined : cluster.server(leader).term;
      const attempt = leader === undefined ? undefined : await this.tryAt(leader, command);
      if (attempt !== undefined) {
        attempts.push(attempt);
        if (attempts.length > 1) this.retries++;
      }
      const isWaitOver = (): boolean =>
        findAgreedAttempt() !== undefined || this.mustRetry(members, leader, term, attempt);
      await debt.wait(isWaitOver);
      const found = findAgreedAttempt();
      if (found !== undefined) return found.index;
    }
    const { voters, needed } = this.findRequiredAppliers(members, options);
    debt.miss(this.findUnapplied(voters, command, needed, attempts));
    // The run is over, so the index doesn't matter.
    return 0;
  }

  /**
   * Returns which servers must apply a new command, and how many of them. Committing it also settles any pending change
   * of voters, so the answer may change at that point.
   */
  private findRequiredAppliers(
    members: readonly NodeId[],
    { by }: AgreeOptions,
  ): { voters: readonly NodeId[]; needed: number } {
    const { majority } = this.cluster;
    const voters = this.voters.committed.votersAmong(members);
    return { voters, needed: Math.max(1, by === "majority" ? Math.min(majority, voters.length) : voters.length) };
  }

  /**
   * Requires every healthy server to apply all entries up to `index`, unless `isExcused` becomes true first. A leader
   * elected in the meantime may need an entry from its own term to commit them (Raft §5.4.2), so it is given a
   * command. A service can't execute the tester's commands, so there the election lifts the requirement.
   */
  async applied(index: number, isExcused = (): boolean => false): Promise<void> {
    const { cluster } = this;
    const members = this.owing();
    const findLagging = (): NodeId[] => this.votersAmong(members).filter((id) => cluster.server(id).applied < index);
    const highestLeaderTerm = (): number =>
      Math.max(-1, ...members.map((id) => cluster.server(id)).map(({ isLeader, term }) => (isLeader ? term : -1)));
    const initialLeaderTerm = highestLeaderTerm();
    const debt = this.owe("catching up", members);
    if (await debt.wait(() => findLagging().length === 0 || isExcused())) return;
    const hasNewLeader = highestLeaderTerm() > initialLeaderTerm;
    if (hasNewLeader && cluster.hasService && this.hasLeaderChanged) return;
    if (hasNewLeader && initialLeaderTerm >= 0) return void (await this.agree("set post_election"));
    const owed = `${cluster.name(...this.votersAmong(members))} apply everything up to index ${index}`;
    debt.miss({ servers: findLagging(), owed, index });
  }

  /** Whether more than one term has had a leader. Until then, no election can have lost an entry. */
  private get hasLeaderChanged(): boolean {
    return new Set(this.servers.flatMap((id) => [...this.cluster.server(id).termsLed])).size > 1;
  }

  /**
   * Requires every healthy server to apply the command that `leader` accepted, even if no other command follows. An
   * election lifts the requirement, because a new leader commits older entries only along with an entry from its own
   * term (Raft §5.4.2).
   */
  async appliedWhileLeading(leader: NodeId, accepted: Started | undefined): Promise<void> {
    if (accepted === undefined) return;
    const server = this.cluster.server(leader);
    await this.applied(accepted.index, () => !server.isLeader || server.term !== accepted.term);
  }

  /**
   * Requires that no server applies any of these commands for `forMs`, because they went to servers without a majority.
   */
  notApplied(commands: readonly unknown[], forMs: number): Promise<void> {
    const forbidden = new Set(commands.map((command) => canonicalOf(command)));
    return this.requireNoneApplied((_, command) => forbidden.has(command), forMs);
  }

  /**
   * Requires that no server applies `index` or a later entry for `forMs`, because no majority could have stored it.
   * Commands that `agree` submitted are exempt, since it may submit one twice. Prefer `notApplied`, which assumes
   * nothing about indexes.
   */
  notCommitted(index: number, forMs: number): Promise<void> {
    const { cluster } = this;
    const isNoOp = (command: JsonText): boolean =>
      cluster.differences.noOps !== undefined && !cluster.taken.some((each) => canonicalOf(each.command) === command);
    return this.requireNoneApplied(
      (at, command) => at >= index && !this.submitted.has(command) && !isNoOp(command),
      forMs,
    );
  }

  /** @param isForbidden gets each applied command as canonical JSON */
  private async requireNoneApplied(
    isForbidden: (index: number, command: JsonText) => boolean,
    forMs: number,
  ): Promise<void> {
    const { cluster } = this;
    const minority = this.findHealthyMinority();
    // The voting rule lets these few servers commit, so require the opposite: that they do.
    if (minority.length > 0) {
      await this.agree(`by ${this.describeMinority(minority)}`);
      return;
    }
    const entriesOf = (id: NodeId): [number, JsonText][] => [...cluster.server(id).commands];
    const findForbidden = (): [number, JsonText] | undefined =>
      cluster.servers.flatMap(entriesOf).find(([index, command]) => isForbidden(index, canonical(command)));
    const isApplied = await cluster.untilOver(() => findForbidden() !== undefined, forMs);
    if (!isApplied) return;
    const [index, command] = findForbidden()!;
    const expected = `no server applies ${brief(command)} (index ${index}), because no majority could have stored it`;
    const servers = this.filterByApplied(cluster.servers, index, canonical(command));
    cluster.unmet("no-commit-without-majority", servers, expected, this.standing(cluster.servers));
  }

  /**
   * Requires that a command got the expected index. The index may be higher by one for each time that `agree` had to
   * submit a command again, because the log may hold every copy.
   */
  at(expected: number, got: number): void {
    const hasConsecutiveIndexes = this.cluster.differences.noOps === undefined;
    if ((got < expected || got > expected + this.retries) && hasConsecutiveIndexes)
      this.cluster.unmet("index-of-start", [], `index ${expected}`, `index ${got}`);
  }

  /** Requires that every healthy server has applied `command` at `index`. */
  holds(index: number, command: unknown): void {
    const { cluster } = this;
    const canonicalCommand = canonicalOf(command);
    const missing = this.votersAmong(this.owing()).filter(
      (id) => this.filterByApplied([id], index, canonicalCommand).length === 0,
    );
    if (missing.length === 0) return;
    const got = missing.map((id) => `${cluster.name(id)} has ${cluster.commandAt(id, index) ?? "nothing"} there`);
    cluster.unmet(
      "agreement",
      missing,
      `${brief(JSON.stringify(command))} at index ${index}, where start accepted it`,
      got.join(", "),
    );
  }

  /**
   * Requires a custom condition to hold right now. The failure message shows `expected` and `got`.
   *
   * @param law the law that should report the failure. The `unmet` event carries its name.
   */
  that(isMet: boolean, expected: string, got = "something else", law?: { name: string }): void {
    if (isMet) return;
    this.cluster.unmet("own", [], `${expected}`, `${got}`, { law: law?.name });
  }

  /**
   * Shows a value beside its limit on the student's page of performance, and requires nothing. Use it with `that`. The
   * other demands show their own values.
   */
  noteLimit(use: LimitUse): void {
    this.cluster.limitUses.note(use);
  }

  /**
   * Requires `count` to be at most `limit`. The message says `what` was counted, and `why` the limit applies.
   *
   * @param law the law that should report the failure. The `unmet` event carries its name.
   */
  atMost(limit: number, count: number, what: string | Counted, why: string, law?: { name: string }): void {
    const { text, ...measure } = toCounted(what);
    this.noteLimit({ what: text, value: count, limit, why: withSlack(why) });
    if (count <= limit) return;
    const more = { law: law?.name, traffic: { ...measure, bound: "upper" } } as const;
    this.cluster.unmet("traffic", [], `at most ${limit} ${text}: ${why}`, `${count} ${text}`, more);
  }

  /** Requires `count` to be at least `limit`. The message says `what` was counted, and `why` the limit applies. */
  atLeast(limit: number, count: number, what: string | Counted, why: string): void {
    const { text, ...measure } = toCounted(what);
    this.noteLimit({ what: text, value: count, limit, why, isLower: true });
    if (count >= limit) return;
    const more = { traffic: { ...measure, bound: "lower" } } as const;
    this.cluster.unmet("traffic", [], `at least ${limit} ${text}: ${why}`, `${count} ${text}`, more);
  }

  /**
   * Requires each healthy server's saved state, without its snapshot, to fit in `limitBytes`. Call it on an idle
   * cluster.
   */
  smallState(limitBytes: number, why: string): void {
    this.requireSmall(
      "state-size",
      ({ state }) => state,
      limitBytes,
      `at most ${limitBytes} bytes of Raft state: ${why}`,
    );
  }

  /** Requires each healthy server's snapshot to fit in `limitBytes`. A snapshot should hold state, not history. */
  smallSnapshot(limitBytes: number, why: string): void {
    const expected = `a snapshot of at most ${limitBytes} bytes: ${why}`;
    this.requireSmall("snapshot-size", ({ snapshot }) => snapshot, limitBytes, expected);
  }

  /** Returns the size of a server's saved snapshot, as `smallSnapshot` measures it. */
  snapshotBytes(id: NodeId): number {
    return this.savedBytes(id, ({ snapshot }) => snapshot);
  }

  private savedBytes(id: NodeId, selectPart: (disk: Disk) => string | undefined): number {
    const { disk, realm } = this.cluster.server(id);
    return (realm?.sizeOf ?? utf8Bytes)(selectPart(disk) ?? "");
  }

  private requireSmall(
    demand: DemandName,
    selectPart: (disk: Disk) => string | undefined,
    limitBytes: number,
    expected: string,
  ): void {
    const sizeOf = (id: NodeId): number => this.savedBytes(id, selectPart);
    const voters = this.votersAmong(this.owing());
    const what = demand === "state-size" ? "bytes of saved state, without the snapshot" : "bytes in a snapshot";
    this.noteLimit({ what, value: Math.max(0, ...voters.map(sizeOf)), limit: limitBytes });
    const large = voters.filter((id) => sizeOf(id) > limitBytes);
    const got = large.map((id) => `${this.cluster.name(id)} has ${sizeOf(id)} bytes`).join(", ");
    if (large.length > 0) this.cluster.unmet(demand, large, expected, got);
  }

  /** Requires that no server has saved a snapshot. */
  noSnapshot(): void {
    const { cluster } = this;
    const withSnapshot = cluster.servers.filter((id) => cluster.server(id).disk.snapshot !== undefined);
    if (withSnapshot.length > 0)
      cluster.unmet("no-snapshot", withSnapshot, "no snapshot, because maxRaftState is -1", "a saved snapshot");
  }

  /** Calls `start` on a server without requiring anything. Returns the result if the server accepted the command. */
  async tryAt(id: NodeId, command: unknown): Promise<Started | undefined> {
    return ifAccepted(await this.cluster.start(id, command));
  }

  /**
   * Whether `agree` must retry: the leader was deposed, or no server accepted the command and there is a new leader.
   */
  private mustRetry(
    members: readonly NodeId[],
    leader: NodeId | undefined,
    askedInTerm: number | undefined,
    attempt: Started | undefined,
  ): boolean {
    const { cluster } = this;
    const claimant = cluster.claimant(members);
    // The same server may have been deposed just as it got the command and then reelected, so compare the terms too.
    if (attempt === undefined)
      return claimant !== undefined && (claimant !== leader || cluster.server(claimant).term !== askedInTerm);
    const { isLeader, term } = cluster.server(leader!);
    return !isLeader || term !== attempt.term || claimant !== leader;
  }

  /**
   * Returns the members that have applied a command at this index. @param canonicalCommand the command as canonical
   * JSON
   */
  private filterByApplied(members: readonly NodeId[], index: number, canonicalCommand: JsonText): NodeId[] {
    return members.filter((id) => this.cluster.hasApplied(id, index, canonicalCommand));
  }

  /** Says what `agree` still waits for. */
  private findUnapplied(
    voters: readonly NodeId[],
    command: unknown,
    needed: number,
    attempts: readonly Started[],
  ): Shortfall {
    const { cluster } = this;
    const whom = needed === voters.length ? cluster.name(...voters) : `${needed} of ${cluster.name(...voters)}`;
    const servers = voters.filter((id) => !attempts.some((a) => cluster.hasApplied(id, a.index, canonicalOf(command))));
    const isTie = (this.isHalf(voters) && servers.length === voters.length) || undefined;
    return { servers, owed: `${whom} apply ${brief(JSON.stringify(command))}`, got: describeAttempts(attempts), isTie };
  }

  /** Describes each server's term, leadership and last applied index, for a failure message. */
  standing(servers: readonly NodeId[]): string {
    return this.cluster.progress.describeStanding(servers);
  }
}

function describeAttempts(attempts: readonly Started[]): string {
  const places = attempts.map(({ index, term }) => `index ${index} in term ${term}`);
  if (places.length === 0) return "no leader accepted the command";
  if (places.length <= 2) return `start accepted it at ${places.join(", then at ")}`;
  return `start accepted it ${places.length} times, first at ${places[0]} and last at ${places.at(-1)!}`;
}
