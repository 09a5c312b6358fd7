import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import * as core from "./core";
import type { Answer, AppendReq, AppendRes, Out, SnapReq, SnapRes, State, Step, VoteReq, VoteRes } from "./model";

export class Raft {
  private s: State;
  private off = false;
  private readonly clock: number;

  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly applyCh: ApplyCh,
  ) {
    const blank = core.fresh(me, peers.length, Math.random());
    const saved = persister.readRaftState();
    this.s = saved === undefined ? blank : core.revive(blank, saved, persister.readSnapshot());
    this.clock = setInterval(() => this.run(core.onTick(this.s, Math.random())), core.TICK_MS);
  }

  getState(): RaftState {
    return { term: this.s.term, isLeader: this.s.mode === "lead" };
  }

  requestVote(req: VoteReq): VoteRes | null {
    return this.answer(core.onVoteReq(this.s, req));
  }

  appendEntries(req: AppendReq): AppendRes | null {
    return this.answer(core.onAppendReq(this.s, req));
  }

  installSnapshot(req: SnapReq): SnapRes | null {
    return this.answer(core.onSnapReq(this.s, req));
  }

  start(command: Json): StartResult {
    if (this.off || this.s.mode !== "lead") return { index: -1, term: this.s.term, isLeader: false };
    this.run(core.onPropose(this.s, command));
    return { index: core.tip(this.s), term: this.s.term, isLeader: true };
  }

  snapshot(index: number, snapshot: string): void {
    this.run(core.onCompact(this.s, index, snapshot));
  }

  kill(): void {
    this.off = true;
    clearInterval(this.clock);
  }

  private answer<R>([s, outs, res]: Answer<R>): R | null {
    this.run([s, outs]);
    return this.off ? null : res;
  }

  private run([s, outs]: Step): void {
    if (this.off) return;
    this.s = s;
    for (const out of outs) this.perform(out);
  }

  private perform(out: Out): void {
    switch (out.kind) {
      case "save":
        return this.persister.save(core.encode(this.s));
      case "saveAll":
        return this.persister.save(core.encode(this.s), this.s.blob);
      case "emit":
        return this.applyCh.send(out.msg);
      case "ask":
        void this.peers[out.to].call("Raft.requestVote", out.req).then((res) => {
          if (res) this.run(core.onVoteRes(this.s, out.to, out.req, res));
        });
        return;
      case "push":
        void this.peers[out.to].call("Raft.appendEntries", out.req).then((res) => {
          if (res) this.run(core.onAppendRes(this.s, out.to, out.req, res));
        });
        return;
      case "ship":
        void this.peers[out.to].call("Raft.installSnapshot", out.req).then((res) => {
          if (res) this.run(core.onSnapRes(this.s, out.to, out.req, res));
        });
        return;
    }
  }
}

declare module "raftlab" {
  interface Callable {
    Raft: Raft;
  }
}
