/** A Raft in two parts, Elections and Replication. Heartbeats are a separate RPC, and replies are one-way messages. */
import type { ApplyCh, Json, Peer, Persister } from "raftlab";

interface Record {
  round: number;
  body: Json;
}

/** The state that both parts share. */
class Shared {
  round = 0;
  choice: number | null = null;
  records: Record[] = [];
  leader: number | null = null;
  stopped = false;

  constructor(
    readonly peers: readonly Peer[],
    readonly me: number,
    readonly persister: Persister,
  ) {
    const text = persister.readRaftState();
    if (text === undefined) return;
    const [head, ...lines] = text.split("\n");
    const [round, choice] = head.split(" ");
    this.round = Number(round);
    this.choice = choice === "-" ? null : Number(choice);
    this.records = lines.map((line) => JSON.parse(line));
  }

  save(): void {
    const head = `${this.round} ${this.choice ?? "-"}`;
    this.persister.save([head, ...this.records.map((record) => JSON.stringify(record))].join("\n"));
  }

  roundOf(count: number): number {
    return count === 0 ? 0 : this.records[count - 1].round;
  }

  tell(to: number, what: string, message: object): void {
    if (!this.stopped) void this.peers[to].call(`Raft.${what}`, { ...message, round: this.round, from: this.me });
  }

  tellAll(what: string, message: object): void {
    for (let to = 0; to < this.peers.length; to += 1) if (to !== this.me) this.tell(to, what, message);
  }
}

class Elections {
  private timer: ReturnType<typeof setTimeout> | undefined;
  private friends = new Set<number>();

  constructor(
    private readonly shared: Shared,
    private readonly onWin: () => void,
  ) {
    this.rest();
  }

  rest(): void {
    clearTimeout(this.timer);
    if (!this.shared.stopped) this.timer = setTimeout(() => this.run(), 400 + Math.random() * 300);
  }

  stop(): void {
    clearTimeout(this.timer);
  }

  private run(): void {
    const { shared } = this;
    if (shared.leader === shared.me) return;
    shared.round += 1;
    shared.choice = shared.me;
    shared.leader = null;
    shared.save();
    this.friends = new Set();
    this.rest();
    shared.tellAll("elect", { count: shared.records.length, newest: shared.roundOf(shared.records.length) });
    this.agree(shared.me);
  }

  asked(from: number, round: number, count: number, newest: number): void {
    const { shared } = this;
    if (round < shared.round) return shared.tell(from, "outdated", {});
    const mine = shared.roundOf(shared.records.length);
    if (newest < mine || (newest === mine && count < shared.records.length)) return;
    if (shared.choice !== null && shared.choice !== from) return;
    shared.choice = from;
    shared.save();
    this.rest();
    shared.tell(from, "agreed", {});
  }

  agree(from: number): void {
    if (this.shared.leader !== null || this.shared.choice !== this.shared.me) return;
    this.friends.add(from);
    if (this.friends.has(this.shared.me) && this.friends.size > this.shared.peers.length / 2) this.onWin();
  }
}

class Replication {
  private known: number[] = [];
  private sent: number[] = [];
  private settled = 0;
  private applied = 0;

  constructor(
    private readonly shared: Shared,
    private readonly applyCh: ApplyCh,
  ) {}

  lead(): void {
    this.known = this.shared.peers.map(() => 0);
    this.sent = this.shared.peers.map(() => this.shared.records.length);
    for (let to = 0; to < this.known.length; to += 1) if (to !== this.shared.me) this.feed(to);
  }

  /** Sends the entries that a follower may lack. After a loss, the next heartbeat's reply triggers a resend. */
  feed(to: number): void {
    const { shared } = this;
    const after = this.sent[to];
    const records = shared.records.slice(after);
    shared.tell(to, "store", { after, afterRound: shared.roundOf(after), records, settled: this.settled });
  }

  take(body: Json): number {
    this.shared.records.push({ round: this.shared.round, body });
    this.shared.save();
    this.settle();
    return this.shared.records.length;
  }

  store(from: number, after: number, afterRound: number, records: Record[], settled: number): void {
    const { shared } = this;
    if (after > shared.records.length) return shared.tell(from, "lacks", { after, count: shared.records.length });
    if (shared.roundOf(after) !== afterRound) return shared.tell(from, "lacks", { after, count: after - 1 });
    const differs = records.findIndex((record, n) => shared.records[after + n]?.round !== record.round);
    if (differs >= 0) {
      shared.records = [...shared.records.slice(0, after + differs), ...records.slice(differs)];
      shared.save();
    }
    this.apply(Math.min(settled, after + records.length));
    shared.tell(from, "stored", { count: after + records.length });
  }

  stored(from: number, count: number): void {
    this.known[from] = Math.max(this.known[from], count);
    this.sent[from] = this.known[from];
    this.settle();
  }

  lacks(from: number, after: number, count: number): void {
    if (after !== this.sent[from]) return;
    this.sent[from] = Math.max(0, count);
    this.feed(from);
  }

  beat(): void {
    this.shared.tellAll("beat", { settled: this.settled });
    for (let to = 0; to < this.known.length; to += 1) {
      if (to !== this.shared.me && this.known[to] < this.shared.records.length) this.feed(to);
    }
  }

  /** A heartbeat's commit index applies only to records from the leader's own round. */
  beaten(settled: number): void {
    const safe = Math.min(settled, this.shared.records.length);
    if (this.shared.roundOf(safe) === this.shared.round) this.apply(safe);
  }

  private settle(): void {
    const { shared } = this;
    this.known[shared.me] = shared.records.length;
    const counts = [...this.known].sort((a, b) => b - a);
    const safe = counts[Math.floor(counts.length / 2)];
    if (shared.roundOf(safe) === shared.round) this.apply(safe);
  }

  private apply(safe: number): void {
    this.settled = Math.max(this.settled, safe);
    for (; this.applied < this.settled; this.applied += 1) {
      this.applyCh.send({ index: this.applied + 1, command: this.shared.records[this.applied].body });
    }
  }
}

type Message = { round: number; from: number } & { [key: string]: any };

export class Raft {
  private readonly shared: Shared;
  private readonly elections: Elections;
  private readonly replication: Replication;
  private readonly heart: ReturnType<typeof setInterval>;

  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    this.shared = new Shared(peers, me, persister);
    this.replication = new Replication(this.shared, applyCh);
    this.elections = new Elections(this.shared, () => {
      this.shared.leader = me;
      this.elections.stop();
      this.replication.lead();
    });
    this.heart = setInterval(() => this.isLeader && this.replication.beat(), 100);
  }

  private get isLeader(): boolean {
    return this.shared.leader === this.shared.me;
  }

  /** @returns whether the message is from the current round */
  private heard({ round }: Message): boolean {
    if (round > this.shared.round) {
      if (this.isLeader) this.elections.rest();
      this.shared.round = round;
      this.shared.choice = null;
      this.shared.leader = null;
      this.shared.save();
    }
    return round === this.shared.round;
  }

  private obeys(message: Message): boolean {
    if (!this.heard(message)) {
      this.shared.tell(message.from, "outdated", {});
      return false;
    }
    this.shared.leader = message.from;
    this.elections.rest();
    return true;
  }

  outdated(message: Message): void {
    this.heard(message);
  }
  elect(message: Message): void {
    this.heard(message);
    this.elections.asked(message.from, message.round, message.count, message.newest);
  }
  agreed(message: Message): void {
    if (this.heard(message)) this.elections.agree(message.from);
  }
  beat(message: Message): void {
    if (this.obeys(message)) this.replication.beaten(message.settled);
  }
  store(message: Message): void {
    if (!this.obeys(message)) return;
    this.replication.store(message.from, message.after, message.afterRound, message.records, message.settled);
  }
  stored(message: Message): void {
    if (this.heard(message) && this.isLeader) this.replication.stored(message.from, message.count);
  }
  lacks(message: Message): void {
    if (this.heard(message) && this.isLeader) this.replication.lacks(message.from, message.after, message.count);
  }

  getState() {
    return { term: this.shared.round, isLeader: this.isLeader };
  }

  start(command: Json) {
    if (!this.isLeader) return { index: 0, term: 0, isLeader: false };
    return { index: this.replication.take(command), term: this.shared.round, isLeader: true };
  }

  snapshot(): void {}

  kill(): void {
    this.shared.stopped = true;
    this.elections.stop();
    clearInterval(this.heart);
  }
}
