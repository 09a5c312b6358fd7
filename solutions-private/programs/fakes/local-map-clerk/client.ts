import { sleep, type Peer } from "raftlab";

/** Uses a local Map and never contacts a server. */
export class Clerk {
  private readonly values = new Map<string, string>();

  constructor(readonly servers: readonly Peer[]) {}

  async get(key: string): Promise<string> {
    await sleep(1);
    return this.values.get(key) ?? "";
  }

  async put(key: string, value: string): Promise<void> {
    await sleep(1);
    this.values.set(key, value);
  }

  async append(key: string, value: string): Promise<void> {
    await sleep(1);
    this.values.set(key, (this.values.get(key) ?? "") + value);
  }
}
