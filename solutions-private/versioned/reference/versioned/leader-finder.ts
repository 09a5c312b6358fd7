/** Sends a request to the leader of a group of replicas. */
import { sleep, type Peer } from "raftlab";
import type { WrongLeader } from "./protocol";

/** The timeout after which the next server is tried, since this one may be an isolated leader. */
const PATIENCE_MS = 1_000;

/** The pause after all servers have failed, since an election takes a while. */
const ROUND_PAUSE_MS = 50;

/** One attempt at one server. */
export type Attempt<Reply> = (server: Peer) => Promise<Reply | WrongLeader | undefined>;

export class LeaderFinder {
  /** The server that answered last. */
  private leader = 0;

  constructor(private readonly servers: readonly Peer[]) {}

  /** Asks each server at most once. Returns the leader's reply, or undefined after a pause if no leader answered. */
  async ask<Reply extends { status: string }>(attempt: Attempt<Reply>): Promise<Reply | undefined> {
    for (let asked = 0; asked < this.servers.length; asked++) {
      const reply = await within(PATIENCE_MS, attempt(this.servers[this.leader]));
      if (reply !== undefined && reply.status !== "ErrWrongLeader") return reply as Reply;
      this.leader = (this.leader + 1) % this.servers.length;
    }
    await sleep(ROUND_PAUSE_MS);
    return undefined;
  }
}

function within<Value>(ms: number, promise: Promise<Value>): Promise<Value | undefined> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(undefined), ms);
    void promise.then(resolve).finally(() => clearTimeout(timer));
  });
}
