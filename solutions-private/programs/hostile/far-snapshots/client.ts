import type { Peer } from "raftlab";

export class Clerk {
  constructor(servers: readonly Peer[]) {}
  get(key: string): Promise<string> { return new Promise(() => {}); }
  put(key: string, value: string): Promise<void> { return new Promise(() => {}); }
  append(key: string, value: string): Promise<void> { return new Promise(() => {}); }
}
