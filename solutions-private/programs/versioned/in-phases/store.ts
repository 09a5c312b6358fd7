/** A store that keeps every value of each key, and uses the number of values as the version. */
import type { GetArgs, GetResult, PutArgs, PutReply } from "./protocol";

export class Store {
  private readonly values = Object.create(null) as Record<string, string[] | undefined>;

  get({ key }: GetArgs): GetResult {
    const all = this.values[key];
    return all === undefined ? { status: "ErrNoKey" } : { status: "OK", value: all.at(-1)!, version: all.length };
  }

  put({ key, value, version }: PutArgs): PutReply {
    const all = this.values[key] ?? [];
    if (version !== all.length) return { status: all.length === 0 ? "ErrNoKey" : "ErrVersion" };
    this.values[key] = [...all, value];
    return { status: "OK" };
  }
}

declare module "raftlab" {
  interface Callable {
    Store: Store;
  }
}
