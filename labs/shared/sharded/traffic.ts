/** Clerks that read and write in the background of a test. */
import { percent, type Clerk } from "raftlab/kit";
import { versionIn, type GetResult } from "../versioned/store";
import { keyIn } from "./config";
import type { Deployment } from "./deployment";

export interface Traffic {
  clerks: number;
  /** The shards to use. The clerks share one key in each. */
  shards: readonly number[];
  /** A clerk's longest pause between two rounds. */
  thinkMs: number;
}

/**
 * The maximum number of rounds per clerk. Without a limit, a slow program would run longer and so get more operations.
 */
const ROUNDS_MAX = 40;

/**
 * Runs `body` while each clerk reads keys, and usually writes them with the version that it read. Then reads every key
 * again.
 */
export async function withTraffic(store: Deployment, traffic: Traffic, body: () => Promise<void>): Promise<void> {
  const { clients, cluster } = store.context;
  const clerks = await clients.several(traffic.clerks);
  let isOver = false;
  const work = async (clerk: Clerk): Promise<void> => {
    // Make the random choices up front, so that one clerk's timing doesn't affect another's choices.
    const rounds = Array.from({ length: ROUNDS_MAX }, () => ({
      key: keyIn(cluster.rng.pick(traffic.shards)),
      pauseMs: cluster.rng.int(0, traffic.thinkMs),
      writes: cluster.rng.chance(percent(75)),
    }));
    for (const { key, pauseMs, writes } of rounds) {
      if (isOver) return;
      const version = versionIn(await store.begin<GetResult>(clerk, "get", key));
      if (writes) await store.beginPut(clerk, key, version);
      await cluster.sleep(pauseMs);
    }
  };
  const working = Promise.all(clerks.map(work));
  await body();
  isOver = true;
  await store.finish(working, clerks);
  await store.readAll();
}
