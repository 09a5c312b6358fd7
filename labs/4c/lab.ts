/** The definition of Lab 4C: its service, settings and tests. */
import { lab } from "raftlab/kit";
import { noSubmitIsRefused, oneOrder, ownResults, SUBMIT } from "../shared/counter/laws";
import { GO_LABS_SERVICE } from "../shared/go-labs";
import { PUT_LAWS, REPLICATED, storeLaws } from "../shared/replicated/service";
import counter from "./scenarios/counter";
import counterUnderFaults from "./scenarios/counter-under-faults";
import restart from "./scenarios/restart";
import snapshotRpc from "./scenarios/snapshot-rpc";
import snapshotSize from "./scenarios/snapshot-size";
import manyClerks from "./scenarios/many-clerks";
import speed from "./scenarios/speed";
import anyKey from "./scenarios/any-key";
import snapshotOverASubmit from "./scenarios/snapshot-over-a-submit";
import recover from "./scenarios/recover";
import recoverManyClients from "./scenarios/recover-many-clients";
import unreliable from "./scenarios/unreliable";
import unreliableRecover from "./scenarios/unreliable-recover";
import unreliableRecoverPartition from "./scenarios/unreliable-recover-partition";
import unreliableRecoverPartitionLinearizable from "./scenarios/unreliable-recover-partition-linearizable";
import crashesAroundSaves from "./scenarios/crashes-around-saves";

export default lab({
  ...REPLICATED,
  title: "the replicated store with snapshots",
  walks: { "crashes-around-saves": 7_200, counter: 1_000 },
  gradePlan: { walks: 4, ends: ["clerks", "restarts"], situations: 15 },
  requires: ["progress", "calm", "kill", "short-log"],
  dependsOn: ["4b", "2d"],
  gaps: ["starter/versioned/rsm.ts", "starter/versioned/replicated-store.ts"],
  steps: [
    { title: "let `Rsm` take snapshots and restore them", tests: ["counter"] },
    { title: "write the store's `snapshot` and `restore`", tests: ["restart", "snapshot-rpc", "any-key"] },
    { title: "handle a snapshot that arrives while `submit` waits", tests: ["snapshot-over-a-submit"] },
  ],
  scenarios: {
    restart,
    "snapshot-rpc": snapshotRpc,
    "snapshot-size": snapshotSize,
    "many-clerks": manyClerks,
    speed,
    "any-key": anyKey,
    "snapshot-over-a-submit": snapshotOverASubmit,
    recover,
    "recover-many-clients": recoverManyClients,
    unreliable,
    "unreliable-recover": unreliableRecover,
    "unreliable-recover-partition": unreliableRecoverPartition,
    "unreliable-recover-partition-linearizable": unreliableRecoverPartitionLinearizable,
    "crashes-around-saves": crashesAroundSaves,
    counter,
    "counter-under-faults": counterUnderFaults,
  },
  laws: [...storeLaws(SUBMIT), oneOrder, ownResults, ...PUT_LAWS, noSubmitIsRefused],
  scopes: {
    "go-labs": {
      ...GO_LABS_SERVICE,
      beyond: { "many-clerks": "it lets a replicated server remember its clients." },
    },
  },
});
