import type { Peer } from "raftlab";

/** Reports success for every write, and an empty value for every read. */
export class Clerk {
  constructor(readonly servers: readonly Peer[]) {}

  async get(_key: string): Promise<string> {
    return "";
  }

  async put(_key: string, _value: string): Promise<void> {}

  async append(_key: string, _value: string): Promise<void> {}
}
