/** A clerk that sends each request to all servers, so it can never be sure that a rejected put had no effect. */
import { sleep, type Peer } from "raftlab";
import type { GetResult, PutReply, PutResult, WrongLeader } from "./protocol";
import type {} from "./replicated-store";

const ROUND_MS = 150;

export class ReplicatedClerk {
  constructor(private readonly servers: readonly Peer[]) {}

  get(key: string): Promise<GetResult> {
    return this.askAll<GetResult>((server) => server.call("ReplicatedStore.get", { key }));
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    let attempts = 0;
    const { status } = await this.askAll<PutReply>((server) => {
      attempts++;
      return server.call("ReplicatedStore.put", { key, value, version });
    });
    return status === "ErrVersion" && attempts > 1 ? "ErrMaybe" : status;
  }

  /** Calls a server again only after the previous call to it has returned. */
  private askAll<Reply extends { status: string }>(
    attempt: (server: Peer) => Promise<Reply | WrongLeader | undefined>,
  ): Promise<Reply> {
    let isDone = false;
    return new Promise((resolve) => {
      const insist = async (server: Peer): Promise<void> => {
        while (!isDone) {
          const reply = await attempt(server);
          if (reply === undefined || reply.status === "ErrWrongLeader") await sleep(ROUND_MS);
          else {
            isDone = true;
            resolve(reply as Reply);
          }
        }
      };
      for (const server of this.servers) void insist(server);
    });
  }
}
