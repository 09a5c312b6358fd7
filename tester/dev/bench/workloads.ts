/** Runs that only the bench needs: each is one kind of work, in an amount that can be multiplied. */
import { engineOf } from "../../engine/cluster/cluster";
import { reliable } from "../../engine/net/profile";
import { scenario, type Scenario } from "../../course/scenario";

const SERVERS = 3;

function workload(name: string, body: Scenario["body"]): Scenario {
  return { ...scenario(name, { points: 0, shows: [], servers: SERVERS, network: reliable }, body), lab: "2b", name };
}

/** Boots three servers, and ends. */
export const boot = workload("boot", () => Promise.resolve());

/** A cluster of which nobody wants anything, for `seconds` of virtual time. */
export function idle(seconds: number): Scenario {
  return workload(`idle-${seconds}`, ({ cluster }) => cluster.sleep(seconds * 1_000));
}

/** `count` commands, each agreed on by everybody before the next is started. */
export function commands(count: number): Scenario {
  return workload(`commands-${count}`, async ({ demands }) => {
    for (let i = 0; i < count; i++) await demands.agree("bench");
  });
}

/** For the program in ping/: server 0 calls server 1 `count` times, one call after the other. */
export function pings(count: number): Scenario {
  return workload(`pings-${count}`, async (stage) => {
    const cluster = engineOf(stage.cluster);
    await cluster.start(0, count);
    const isDone = await cluster.until(() => cluster.rpcs >= count, count * 10);
    if (!isDone) throw new Error(`${cluster.rpcs} of ${count} calls were sent in time`);
  });
}
