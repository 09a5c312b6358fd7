/** A clerk that retries immediately, by recursion. */
import type { Peer } from "raftlab";
import type { GetResult, PutResult } from "./protocol";
import type {} from "./store";

export class StoreClerk {
  constructor(private readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<GetResult> {
    return (await this.servers[0].call("Store.get", { key })) ?? this.get(key);
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    const first = await this.servers[0].call("Store.put", { key, value, version });
    if (first !== undefined) return first.status;
    const again = await this.put(key, value, version);
    return again === "ErrVersion" ? "ErrMaybe" : again;
  }
}
