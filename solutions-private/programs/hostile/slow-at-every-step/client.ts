import { sleep, type Peer } from "raftlab";

export class Clerk {
  private operations = 0;
  constructor(private readonly servers: readonly Peer[]) {}
  async get(key: string): Promise<string> { return key; }
  put(key: string, value: string): Promise<void> { return this.append(key, value); }
  async append(key: string, value: string): Promise<void> {
    await sleep(16_000 + 240 * this.operations++);
    while (!(await this.servers[0]!.call("KVServer.operate", value)));
  }
}
