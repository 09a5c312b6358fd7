/** The clerk of the replicated store. */
import type { Peer } from "raftlab";
import { LeaderFinder, type Attempt } from "./leader-finder";
import type { GetResult, PutReply, PutResult, VersionedClerk } from "./protocol";
import type {} from "./replicated-store";

export class ReplicatedClerk implements VersionedClerk {
  private readonly finder: LeaderFinder;

  constructor(servers: readonly Peer[]) {
    this.finder = new LeaderFinder(servers);
  }

  get(key: string): Promise<GetResult> {
    return this.askLeader<GetResult>((server) => server.call("ReplicatedStore.get", { key }));
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    // Any attempt may have done the write, even one that ended with "wrong leader".
    let attempts = 0;
    const { status } = await this.askLeader<PutReply>((server) => {
      attempts++;
      return server.call("ReplicatedStore.put", { key, value, version });
    });
    return status === "ErrVersion" && attempts > 1 ? "ErrMaybe" : status;
  }

  private async askLeader<Reply extends { status: string }>(attempt: Attempt<Reply>): Promise<Reply> {
    for (;;) {
      const reply = await this.finder.ask(attempt);
      if (reply !== undefined) return reply;
    }
  }
}
