/** Lab 4A: what the kit knows of this lab part. */
import { lab, service } from "raftlab/kit";
import { oneOrder, ownResults, SUBMIT } from "../shared/counter/laws";
import { COUNTER_IN_GO } from "../shared/go/counter";
import { BEYOND, GO_LABS_SERVERS } from "../shared/go-labs";
import { inOwnWords, nobodyWaitsInVain, operationsEnd } from "../shared/versioned/progress";
import basic from "./scenarios/basic";
import concurrent from "./scenarios/concurrent";
import loneServer from "./scenarios/lone-server";
import followersRefuse from "./scenarios/followers-refuse";
import leaderFailure from "./scenarios/leader-failure";
import leaderPartition from "./scenarios/leader-partition";
import replacedEntry from "./scenarios/replaced-entry";
import restartReplay from "./scenarios/restart-replay";
import restartSubmit from "./scenarios/restart-submit";
import shutdown from "./scenarios/shutdown";
import unreliable from "./scenarios/unreliable";
import randomFaults from "./scenarios/random-faults";

const counter = service({
  name: "rsm-counter",
  server: { file: "versioned/counter.ts", className: "CounterServer" },
  clerk: { file: "versioned/counter.ts", className: "CounterClerk" },
  operations: {
    increment: { takes: { label: "string" }, returns: "number", isWrite: true },
    submitAt: { takes: { server: "number", ids: "string[]" } },
    awaitCount: { takes: { server: "number", count: "number" } },
    look: {},
  },
  neverTwice: [SUBMIT],
  tellsLayers: true,
  model: oneOrder,
  walk: { read: ["look"], write: (unique) => ["increment", unique] },
  languages: { go: COUNTER_IN_GO },
});

const allGetResults = inOwnWords("has kept the lead", {
  title: "A leader gives each submit its result",
  what: "A healthy leader has sent submits away with ErrWrongLeader.",
});

const allReturn = inOwnWords("after the heal", {
  title: "A deposed leader ends its submits",
  what: "Submits still wait at a leader whose entries another leader has replaced.",
});

export default lab({
  title: "the state machine layer",
  service: counter,
  isElective: true,
  isAudited: true,
  laws: [ownResults, allGetResults, allReturn, nobodyWaitsInVain(SUBMIT), operationsEnd],
  standsOn: ["2c"],
  gaps: ["starter/versioned/rsm.ts"],
  scenarios: {
    basic,
    concurrent,
    "lone-server": loneServer,
    "followers-refuse": followersRefuse,
    "leader-failure": leaderFailure,
    "leader-partition": leaderPartition,
    "replaced-entry": replacedEntry,
    "restart-replay": restartReplay,
    "restart-submit": restartSubmit,
    shutdown,
    unreliable,
    "random-faults": randomFaults,
  },
  scopes: {
    "go-labs": {
      servers: GO_LABS_SERVERS,
      beyond: {
        "lone-server": BEYOND.loneServer,
        shutdown: "the edition of 2026 has no Kill, and that of 2025 only asks that submits return after it.",
      },
    },
  },
});
