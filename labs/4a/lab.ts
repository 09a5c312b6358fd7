/** The definition of Lab 4A: its service, laws and tests. */
import { lab, service } from "raftlab/kit";
import { COUNTER, COUNTER_WALK } from "../shared/counter/classes";
import { allReturn, noSubmitIsRefused, oneOrder, ownResults, SUBMIT } from "../shared/counter/laws";
import { COUNTER_IN_GO } from "../shared/go/counter";
import { BEYOND, GO_LABS_SERVERS } from "../shared/go-labs";
import { nonLeadersReplyPromptly, operationsEnd } from "../shared/versioned/progress";
import basic from "./scenarios/basic";
import concurrent from "./scenarios/concurrent";
import identicalRequests from "./scenarios/identical-requests";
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
  ...COUNTER,
  neverTwice: [SUBMIT],
  tellsLayers: true,
  model: oneOrder,
  walk: COUNTER_WALK,
  languages: { go: COUNTER_IN_GO },
});

export default lab({
  title: "the state machine layer",
  service: counter,
  isElective: true,
  isAudited: true,
  walks: { "random-faults": 5_000 },
  gradePlan: { walks: 4, ends: ["log", "clerks", "outage", "delay"], situations: 14 },
  requires: ["progress", "calm", "kill", "no-snapshot"],
  laws: [ownResults, noSubmitIsRefused, allReturn, nonLeadersReplyPromptly(SUBMIT), operationsEnd],
  dependsOn: ["2c"],
  gaps: ["starter/versioned/rsm.ts"],
  steps: [
    { title: "write the loop and `submit` for a leader that stays leader", tests: ["basic", "concurrent"] },
    {
      title: "handle a server that doesn't lead, or stops leading",
      tests: ["followers-refuse", "leader-partition", "replaced-entry"],
    },
    {
      title: "check restarts, identical requests, and a cluster of one server",
      tests: ["restart-submit", "identical-requests", "lone-server"],
    },
    { title: "write `kill`", tests: ["shutdown"] },
  ],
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
    "identical-requests": identicalRequests,
  },
  scopes: {
    "go-labs": {
      servers: GO_LABS_SERVERS,
      beyond: {
        "lone-server": BEYOND.loneServer,
        shutdown: "its 2026 edition has no Kill, and its 2025 edition only requires that submits return after Kill.",
      },
    },
  },
});
