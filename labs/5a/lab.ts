/** The definition of Lab 5A: its service, settings and tests. */
import { lab } from "raftlab/kit";
import { BEYOND, GO_LABS_SERVICE } from "../shared/go-labs";
import { SHARDED } from "../shared/sharded/service";
import firstConfig from "./scenarios/first-config";
import oneGroup from "./scenarios/one-group";
import join from "./scenarios/join";
import anyKey from "./scenarios/any-key";
import deletes from "./scenarios/delete";
import joinLeave from "./scenarios/join-leave";
import manyJoinsAndLeaves from "./scenarios/many-joins-and-leaves";
import manyJoinsAndLeavesUnreliable from "./scenarios/many-joins-and-leaves-unreliable";
import shutdown from "./scenarios/shutdown";
import progressWithGroupsDown from "./scenarios/progress-with-groups-down";
import progressDuringAChange from "./scenarios/progress-during-a-change";
import oneClerk from "./scenarios/one-clerk";
import manyClerks from "./scenarios/many-clerks";
import oneClerkUnreliable from "./scenarios/one-clerk-unreliable";
import manyClerksUnreliable from "./scenarios/many-clerks-unreliable";
import frozenShard from "./scenarios/frozen-shard";
import writeBehindTheFreeze from "./scenarios/write-behind-the-freeze";
import lostReplyThenMove from "./scenarios/lost-reply-then-move";
import deposedWithAWrite from "./scenarios/deposed-with-a-write";
import awayAndBack from "./scenarios/away-and-back";
import lateFreeze from "./scenarios/late-freeze";
import lateInstall from "./scenarios/late-install";
import lateDelete from "./scenarios/late-delete";
import lateStepsAfterSnapshots from "./scenarios/late-steps-after-snapshots";
import leaderCutOff from "./scenarios/leader-cut-off";
import restartWithinAMove from "./scenarios/restart-within-a-move";
import randomFaults from "./scenarios/random-faults";
import kill from "./scenarios/kill";
import oldSteps from "./scenarios/old-steps";
import oldStepsAfterSnapshots from "./scenarios/old-steps-after-snapshots";

const REPEATS = "in its Lab 5A, a group only has to reject move requests from older configurations.";

export default lab({
  ...SHARDED,
  title: "shards that move",
  walks: { "random-faults": 8_000 },
  dependsOn: ["1a", "4c"],
  gaps: ["starter/versioned/shard-server.ts", "starter/versioned/shard-clerk.ts", "starter/versioned/controller.ts"],
  steps: [
    {
      title: "let `G1` serve everything",
      details: "Write `initConfig`, `query`, the clerk, and the server's `get` and `put`.",
      tests: ["first-config", "one-group"],
    },
    {
      title: "write the three steps of a move, and `changeConfigTo`",
      details: "Let the clerk follow a shard that has moved.",
      tests: ["join", "join-leave"],
    },
    { title: "add snapshots", tests: ["delete", "any-key"] },
    {
      title: "deal with move requests that arrive late or twice",
      tests: ["late-freeze", "late-install", "late-delete"],
    },
    { title: "write `kill`", tests: ["kill"] },
  ],
  scenarios: {
    "first-config": firstConfig,
    "one-group": oneGroup,
    join,
    "any-key": anyKey,
    delete: deletes,
    "join-leave": joinLeave,
    "many-joins-and-leaves": manyJoinsAndLeaves,
    "many-joins-and-leaves-unreliable": manyJoinsAndLeavesUnreliable,
    shutdown,
    "progress-with-groups-down": progressWithGroupsDown,
    "progress-during-a-change": progressDuringAChange,
    "one-clerk": oneClerk,
    "many-clerks": manyClerks,
    "one-clerk-unreliable": oneClerkUnreliable,
    "many-clerks-unreliable": manyClerksUnreliable,
    "frozen-shard": frozenShard,
    "write-behind-the-freeze": writeBehindTheFreeze,
    "lost-reply-then-move": lostReplyThenMove,
    "deposed-with-a-write": deposedWithAWrite,
    "away-and-back": awayAndBack,
    "late-freeze": lateFreeze,
    "late-install": lateInstall,
    "late-delete": lateDelete,
    "late-steps-after-snapshots": lateStepsAfterSnapshots,
    "leader-cut-off": leaderCutOff,
    "restart-within-a-move": restartWithinAMove,
    "random-faults": randomFaults,
    kill,
  },
  scopes: {
    "go-labs": {
      ...GO_LABS_SERVICE,
      beyond: {
        "late-freeze": REPEATS,
        "late-install": REPEATS,
        "late-delete": REPEATS,
        "late-steps-after-snapshots": REPEATS,
        "leader-cut-off": BEYOND.deposed,
        kill: BEYOND.kill,
      },
      scenarios: { "old-steps": oldSteps, "old-steps-after-snapshots": oldStepsAfterSnapshots },
    },
  },
});
