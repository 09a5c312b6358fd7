/** Programs that only imitate a sharded store. */
import type { Fake } from "../change";
import { inFile } from "./program";

const labs = ["5a", "5b", "5c"];

const NO_MOVES = "Nothing moves in this test.";
const ONE_GROUP = { "5a/first-config": NO_MOVES, "5a/one-group": NO_MOVES };

const ASK = `const reply = await this.groups.ownerOf(shardOf(key), this.config).ask(attempt);`;
const MOVE = `if (owner !== old.shards[shard]) await this.move(shard, old, next);`;

const fakes: readonly Fake[] = [
  {
    name: "data-in-the-config-store",
    does: "The clerk keeps all keys in the single store, and the controller only publishes.",
    labs,
    changes: [
      inFile("shard-clerk.ts", `import { Groups }`, `import { StoreClerk } from "./clerk";\nimport { Groups }`),
      inFile(
        "shard-clerk.ts",
        `export class ShardClerk`,
        `export class ShardClerk extends StoreClerk {}\n\nexport class Unused`,
      ),
      inFile("controller.ts", MOVE, `void [shard, owner];`),
    ],
    right: {},
  },
  {
    name: "one-group-does-it-all",
    does: "The clerk always asks the first group, and the controller only publishes.",
    labs,
    changes: [
      inFile(
        "shard-clerk.ts",
        ASK,
        `const reply = await this.groups.ownerOf(0, { num: 1, shards: ["G1"], groups: { G1: ["S1", "S2", "S3"] } }).ask(attempt);`,
      ),
      inFile("controller.ts", MOVE, `void [shard, owner];`),
    ],
    right: ONE_GROUP,
  },
  {
    name: "controller-changes-nothing",
    does: "The controller returns immediately from every configuration change.",
    labs,
    changes: [inFile("controller.ts", `if (await this.claim(config)) await this.finish(config);`, `void config;`)],
    right: ONE_GROUP,
  },
  {
    name: "groups-without-a-log",
    does: "A group's leader executes each request in its own memory, without Raft.",
    labs,
    changes: [
      inFile(
        "shard-server.ts",
        `const submitted = await this.rsm.submit(request);`,
        `if (this.raft.getState().isLeader) return this.machine.execute(request) as Reply;\nconst submitted = await this.rsm.submit(request);`,
      ),
    ],
    right: {},
  },
];

export const shardedFakes: readonly Fake[] = fakes.map((fake) => ({ ...fake, elective: "versioned" }));
