/** The clerk of the single store. */
import { sleep, type Peer } from "raftlab";
import type { GetResult, PutResult, VersionedClerk } from "./protocol";
import type {} from "./store";

/** The pause after a call that got no reply. */
const RETRY_MS = 50;

export class StoreClerk implements VersionedClerk {
  constructor(private readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<GetResult> {
    for (;;) {
      const reply = await this.servers[0].call("Store.get", { key });
      if (reply !== undefined) return reply;
      await sleep(RETRY_MS);
    }
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    for (let isRetry = false; ; isRetry = true) {
      const reply = await this.servers[0].call("Store.put", { key, value, version });
      // An earlier attempt may have performed the write and incremented the version.
      if (reply?.status === "ErrVersion" && isRetry) return "ErrMaybe";
      if (reply !== undefined) return reply.status;
      await sleep(RETRY_MS);
    }
  }
}
