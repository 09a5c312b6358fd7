/** The definition of Lab 4B: its service, settings and tests. */
import { lab } from "raftlab/kit";
import { askedOnce, BEYOND, GO_LABS_SERVICE } from "../shared/go-labs";
import { REPLICATED } from "../shared/replicated/service";
import basic from "./scenarios/basic";
import anyKey from "./scenarios/any-key";
import speed from "./scenarios/speed";
import concurrent from "./scenarios/concurrent";
import unreliable from "./scenarios/unreliable";
import onePartition from "./scenarios/one-partition";
import leaderCutOff from "./scenarios/leader-cut-off";
import lostReply from "./scenarios/lost-reply";
import deposedWithAWrite from "./scenarios/deposed-with-a-write";
import noLeader from "./scenarios/no-leader";
import manyPartitionsOneClient from "./scenarios/many-partitions-one-client";
import manyPartitionsManyClients from "./scenarios/many-partitions-many-clients";
import persistOneClient from "./scenarios/persist-one-client";
import persistConcurrent from "./scenarios/persist-concurrent";
import persistConcurrentUnreliable from "./scenarios/persist-concurrent-unreliable";
import persistPartition from "./scenarios/persist-partition";
import persistPartitionUnreliable from "./scenarios/persist-partition-unreliable";
import persistPartitionUnreliableLinearizable from "./scenarios/persist-partition-unreliable-linearizable";
import lock from "./scenarios/lock";
import randomFaults from "./scenarios/random-faults";
import kill from "./scenarios/kill";

export default lab({
  ...REPLICATED,
  title: "the replicated store",
  walks: { "random-faults": 15_000, "random-faults-asked-once": 15_000 },
  gradePlan: { walks: 2, ends: ["clerks", "outage", "restarts", "delay"], situations: 14 },
  requires: ["progress", "calm", "kill", "no-snapshot"],
  dependsOn: ["4a"],
  gaps: ["starter/versioned/replicated-store.ts", "starter/versioned/replicated-clerk.ts"],
  steps: [
    { title: "write the server, and a clerk that finds the leader", tests: ["basic", "speed"] },
    { title: "return `ErrMaybe` where the outcome is uncertain", tests: ["lost-reply", "deposed-with-a-write"] },
    { title: "check what your clerk does without a working leader", tests: ["leader-cut-off", "no-leader"] },
    { title: "write `kill`", tests: ["kill"] },
  ],
  scenarios: {
    basic,
    "any-key": anyKey,
    speed,
    concurrent,
    unreliable,
    "one-partition": onePartition,
    "leader-cut-off": leaderCutOff,
    "lost-reply": lostReply,
    "deposed-with-a-write": deposedWithAWrite,
    "no-leader": noLeader,
    "many-partitions-one-client": manyPartitionsOneClient,
    "many-partitions-many-clients": manyPartitionsManyClients,
    "persist-one-client": persistOneClient,
    "persist-concurrent": persistConcurrent,
    "persist-concurrent-unreliable": persistConcurrentUnreliable,
    "persist-partition": persistPartition,
    "persist-partition-unreliable": persistPartitionUnreliable,
    "persist-partition-unreliable-linearizable": persistPartitionUnreliableLinearizable,
    lock,
    "random-faults": randomFaults,
    kill,
  },
  scopes: {
    "go-labs": {
      ...GO_LABS_SERVICE,
      beyond: {
        "leader-cut-off": BEYOND.deposed,
        "no-leader": "it doesn't limit how often a client retries.",
        lock: "it tests the lock only on the single server.",
        "random-faults": BEYOND.repeats,
        kill: BEYOND.kill,
      },
      scenarios: { "random-faults-asked-once": askedOnce(randomFaults) },
    },
  },
});
