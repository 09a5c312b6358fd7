import type { Peer } from "raftlab";

/** Says that everything is done, and that everything is empty. */
export class Clerk {
  constructor(readonly servers: readonly Peer[]) {}

  async get(_key: string): Promise<string> {
    return "";
  }

  async put(_key: string, _value: string): Promise<void> {}

  async append(_key: string, _value: string): Promise<void> {}
}
