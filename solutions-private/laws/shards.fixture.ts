/**
 * Scripts the moves of shards. By default, C0 moves shard 0 from G1 to G2 for configuration 2, and every reply is OK.
 */
import { ALL_SHARDS, keyIn, type Config } from "../../labs/shared/sharded/config";
import type { Json } from "../../tester/api";
import { C0, C2, G1, G2, Script, STORE } from "./script.fixture";

export const KEY = keyIn(0);

/** Returns a configuration in which G2 has the given shards, and G1 has the rest. */
export function config(num: number, ...ofG2: number[]): Config {
  return { num, shards: ALL_SHARDS.map((shard) => (ofG2.includes(shard) ? "G2" : "G1")), groups: {} };
}

export const row = (value: string, version: number, key = KEY): Json => ({ key, value, version });

/** The status `pending` stands for a request that has arrived, and has no reply yet. */
type Request = Partial<{ at: number; shard: number; num: number; status: string; data: Json[] }>;

export class Shards extends Script {
  freeze(request: Request = {}): this {
    return this.ask(C0, "freezeShard", request);
  }

  install(request: Request = {}): this {
    return this.ask(C0, "installShard", { at: G2, ...request });
  }

  delete(request: Request = {}): this {
    return this.ask(C0, "deleteShard", request);
  }

  /** C2 writes "v" to {@link KEY}, which creates version 2. */
  put(request: Request = {}): this {
    return this.ask(C2, "put", request, row("v", 1));
  }

  get(request: Request = {}): this {
    return this.ask(C2, "get", request, { key: KEY });
  }

  publish(published: Json = config(2, 0), status = "OK", key = "config"): this {
    return this.call(C0, STORE, "Store.put", { key, value: JSON.stringify(published) }, { status });
  }

  private ask(
    client: number,
    method: string,
    { at = G1, shard = 0, num = 2, status = "OK", data = [] }: Request,
    args: Json = { shard, num, data },
  ): this {
    return this.call(client, at, `ShardServer.${method}`, args, status === "pending" ? undefined : { status, data });
  }
}

/** Configuration 1 is published, and C0 has begun to change it. */
export function moving(next = config(2, 0)): Shards {
  return new Shards().begin(C0, "initConfig", config(1)).publish(config(1)).end(C0).begin(C0, "changeConfigTo", next);
}
