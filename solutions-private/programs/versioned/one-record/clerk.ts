/** A clerk that resends a request every 200 ms, and uses the first reply. */
import type { Peer } from "raftlab";
import type { GetResult, PutResult } from "./protocol";
import type {} from "./store";

/** Returns the first reply, and the number of attempts made so far. */
function insist<Reply>(attempt: () => Promise<Reply | undefined>): Promise<[Reply, number]> {
  return new Promise((resolve) => {
    let attempts = 0;
    const send = async (): Promise<void> => {
      attempts++;
      const reply = await attempt();
      if (reply === undefined) return;
      clearInterval(timer);
      resolve([reply, attempts]);
    };
    const timer = setInterval(() => void send(), 200);
    void send();
  });
}

export class StoreClerk {
  constructor(private readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<GetResult> {
    return (await insist(() => this.servers[0].call("Store.get", { key })))[0];
  }

  async put(key: string, value: string, version: number): Promise<PutResult> {
    const [{ status }, attempts] = await insist(() => this.servers[0].call("Store.put", { key, value, version }));
    return status === "ErrVersion" && attempts > 1 ? "ErrMaybe" : status;
  }
}
