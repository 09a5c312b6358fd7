/** Raft as an actor: every event is a letter in its inbox, and one function handles the next letter. */
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

type Entry = { at: number; term: number; data: Json };
type VoteReq = { type: "vote"; term: number; from: number; last: { at: number; term: number } };
type SyncReq = {
  type: "sync";
  term: number;
  from: number;
  prev: { at: number; term: number };
  items: Entry[];
  commit: number;
};
type Reply = { type: "voted" | "synced"; term: number; from: number; ok: boolean; upTo: number };
type Letter =
  | { type: "timeout" }
  | { type: "beat" }
  | { type: "order"; data: Json }
  | (VoteReq & { answer: (reply: Reply) => void })
  | (SyncReq & { answer: (reply: Reply) => void })
  | Reply;

type Role =
  | { name: "follower" }
  | { name: "candidate"; supporters: Set<number> }
  | { name: "leader"; nextAt: number[]; matchAt: number[] };

export class Raft {
  private readonly hard: { term: number; vote: number | undefined; entries: Entry[] } = {
    term: 0,
    vote: undefined,
    entries: [],
  };
  private role: Role = { name: "follower" };
  private commit = 0;
  private applied = 0;
  private readonly inbox: Letter[] = [];
  private isBusy = false;
  private isStopped = false;
  private isDirty = false;
  private outbox: (() => void)[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    const saved = persister.readRaftState();
    if (saved) Object.assign(this.hard, JSON.parse(saved).hard);
    this.setTimer();
  }

  // ---- the outside ----

  getState(): RaftState {
    return { term: this.hard.term, isLeader: this.role.name === "leader" };
  }

  start(command: Json): StartResult {
    if (this.role.name !== "leader") return { index: 0, term: this.hard.term, isLeader: false };
    this.post({ type: "order", data: command });
    return { index: this.hard.entries.length, term: this.hard.term, isLeader: true };
  }

  mail(letter: VoteReq | SyncReq): Promise<Reply> {
    return new Promise((answer) => this.post({ ...letter, answer }));
  }

  snapshot(_index: number, _snapshot: string): void {}

  kill(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
  }

  // ---- the inbox ----

  private post(letter: Letter): void {
    this.inbox.push(letter);
    if (this.isBusy) return;
    this.isBusy = true;
    while (this.inbox.length > 0 && !this.isStopped) {
      this.step(this.inbox.shift()!);
      if (this.isDirty) this.persister.save(JSON.stringify({ version: 1, hard: this.hard }));
      this.isDirty = false;
      const effects = this.outbox;
      this.outbox = [];
      for (const effect of effects) effect();
    }
    this.isBusy = false;
  }

  private step(letter: Letter): void {
    if ("term" in letter && letter.term > this.hard.term) {
      this.hard.term = letter.term;
      this.hard.vote = undefined;
      this.isDirty = true;
      if (this.role.name === "leader") this.setTimer();
      this.role = { name: "follower" };
    }
    switch (letter.type) {
      case "timeout":
        return this.onTimeout();
      case "beat":
        return this.onBeat();
      case "order":
        this.hard.entries.push({ at: this.end + 1, term: this.hard.term, data: letter.data });
        this.isDirty = true;
        return this.advance();
      case "vote":
        return this.onVote(letter, letter.answer);
      case "sync":
        return this.onSync(letter, letter.answer);
      case "voted":
        return this.onVoted(letter);
      case "synced":
        return this.onSynced(letter);
    }
  }

  private onTimeout(): void {
    if (this.role.name === "leader") return;
    this.hard.term += 1;
    this.hard.vote = this.me;
    this.isDirty = true;
    this.role = { name: "candidate", supporters: new Set([this.me]) };
    this.setTimer();
    const last = { at: this.end, term: this.termAt(this.end) };
    this.everyone((id) => this.send(id, { type: "vote", term: this.hard.term, from: this.me, last }));
    this.countVotes();
  }

  private onVote(req: VoteReq, answer: (reply: Reply) => void): void {
    const mine = this.termAt(this.end);
    const isGood = req.last.term > mine || (req.last.term === mine && req.last.at >= this.end);
    const isFree = this.hard.vote === undefined || this.hard.vote === req.from;
    const ok = req.term === this.hard.term && isFree && isGood;
    if (ok) {
      this.hard.vote = req.from;
      this.isDirty = true;
      this.setTimer();
    }
    const reply: Reply = { type: "voted", term: this.hard.term, from: this.me, ok, upTo: 0 };
    this.outbox.push(() => answer(reply));
  }

  private onVoted(reply: Reply): void {
    if (this.role.name !== "candidate" || reply.term < this.hard.term || !reply.ok) return;
    this.role.supporters.add(reply.from);
    this.countVotes();
  }

  private countVotes(): void {
    if (this.role.name !== "candidate" || this.role.supporters.size <= this.peers.length / 2) return;
    clearTimeout(this.timer);
    this.role = {
      name: "leader",
      nextAt: this.peers.map(() => this.end + 1),
      matchAt: this.peers.map(() => 0),
    };
    this.onBeat();
  }

  private onBeat(): void {
    if (this.role.name !== "leader") return;
    this.everyone((id) => this.sync(id));
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.post({ type: "beat" }), 90);
  }

  private sync(id: number): void {
    if (this.role.name !== "leader") return;
    const at = this.role.nextAt[id] - 1;
    const items = this.hard.entries.slice(at);
    this.send(id, {
      type: "sync",
      term: this.hard.term,
      from: this.me,
      prev: { at, term: this.termAt(at) },
      items,
      commit: this.commit,
    });
  }

  private onSync(req: SyncReq, answer: (reply: Reply) => void): void {
    const reply: Reply = { type: "synced", term: this.hard.term, from: this.me, ok: false, upTo: this.end };
    this.outbox.push(() => answer(reply));
    if (req.term < this.hard.term) return;
    this.role = { name: "follower" };
    this.setTimer();
    if (req.prev.at > this.end) return;
    if (this.termAt(req.prev.at) !== req.prev.term) {
      reply.upTo = req.prev.at - 1;
      return;
    }
    const fresh = req.items.findIndex((item) => this.termAt(item.at) !== item.term);
    if (fresh >= 0) {
      this.hard.entries.splice(req.prev.at + fresh, Infinity, ...req.items.slice(fresh));
      this.isDirty = true;
    }
    reply.ok = true;
    reply.upTo = req.prev.at + req.items.length;
    this.commit = Math.max(this.commit, Math.min(req.commit, reply.upTo));
    this.apply();
  }

  private onSynced(reply: Reply): void {
    if (this.role.name !== "leader" || reply.term < this.hard.term) return;
    const { nextAt, matchAt } = this.role;
    if (reply.ok) {
      matchAt[reply.from] = Math.max(matchAt[reply.from], reply.upTo);
      nextAt[reply.from] = matchAt[reply.from] + 1;
      this.advance();
    } else if (reply.upTo + 1 < nextAt[reply.from]) {
      nextAt[reply.from] = Math.max(reply.upTo, matchAt[reply.from]) + 1;
      this.sync(reply.from);
    }
  }

  private advance(): void {
    if (this.role.name !== "leader") return;
    this.role.matchAt[this.me] = this.end;
    const sorted = [...this.role.matchAt].sort((a, b) => b - a);
    const agreed = sorted[Math.floor(this.peers.length / 2)];
    if (agreed > this.commit && this.termAt(agreed) === this.hard.term) {
      this.commit = agreed;
      this.apply();
    }
  }

  // ---- small things ----

  private get end(): number {
    return this.hard.entries.length;
  }

  private termAt(at: number): number {
    return at === 0 ? 0 : (this.hard.entries[at - 1]?.term ?? -1);
  }

  private apply(): void {
    for (const { at, data } of this.hard.entries.slice(this.applied, this.commit)) {
      this.outbox.push(() => this.applyCh.send({ index: at, command: data }));
    }
    this.applied = this.commit;
  }

  private everyone(what: (id: number) => void): void {
    this.peers.forEach((_, id) => id !== this.me && what(id));
  }

  private send(id: number, letter: VoteReq | SyncReq): void {
    this.outbox.push(async () => {
      const reply: Reply | undefined = await this.peers[id].call("Raft.mail", letter);
      if (reply && !this.isStopped) this.post(reply);
    });
  }

  private setTimer(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.post({ type: "timeout" }), 350 + Math.random() * 350);
  }
}
