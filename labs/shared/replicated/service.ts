/** The replicated store of Labs 4B and 4C, and its laws. */
import { service, type LabDefinition } from "raftlab/kit";
import { COUNTER } from "../counter/classes";
import { OPTIONAL_COUNTER_IN_GO } from "../go/counter";
import { REPLICATED_STORE_IN_GO } from "../go/store";
import { LOCK_OPERATIONS, oneHolder, onlyGetAndPut } from "../lock/laws";
import { clerksReportTheReply, formsOf, messagesKeepTheirForm, versionsAreLinearizable } from "../versioned/laws";
import { oneOkPerVersion } from "../versioned/one-ok";
import { lawForFailedCheck, nonLeadersReplyPromptly, operationsEnd } from "../versioned/progress";
import { OPERATIONS } from "../versioned/store";

const SERVER = "ReplicatedStore";

export const clerksPause = lawForFailedCheck({
  id: "a-clerk-doesn-t-flood-the-servers",
  title: "A clerk doesn't flood the servers",
  what: "A clerk sent too many requests while there was no leader.",
});

export const layerRestores = lawForFailedCheck({
  id: "the-layer-restores-any-service",
  title: "The state machine layer restores any service after a restart",
  what: "The tester's counter runs on your state machine layer in this test, and its count was wrong after all servers restarted.",
});

const STORE = {
  name: "replicated-store",
  server: { file: "versioned/replicated-store.ts", className: SERVER },
  clerk: { file: "versioned/replicated-clerk.ts", className: "ReplicatedClerk" },
  operations: OPERATIONS,
  otherClients: {
    user: { file: "versioned/replicated-lock-user.ts", className: "ReplicatedLockUser", operations: LOCK_OPERATIONS },
  },
  neverTwice: [`${SERVER}.put`],
  tellsLayers: true,
  model: versionsAreLinearizable(),
  // A random workload doesn't track versions, so `write` creates a new key, and `others` guesses the version.
  walk: {
    read: ["get", "k0"],
    write: (unique) => ["put", unique.slice(0, 40), unique, 0],
    others: (unique, count) => [["put", `k${Math.floor(count / 4)}`, unique, count % 4]],
  },
  languages: { go: REPLICATED_STORE_IN_GO },
} satisfies Parameters<typeof service>[0];

/**
 * The store, with the counter of Lab 4A as a second service on the same state machine layer. Only one test needs it.
 */
export const WITH_COUNTER = {
  since: "rsm-snapshots",
  service: service({
    ...STORE,
    otherServers: { counter: { ...COUNTER.server, isOptional: true } },
    otherClients: {
      ...STORE.otherClients,
      counter: { ...COUNTER.clerk, operations: COUNTER.operations, isOptional: true },
    },
    languages: {
      go: { ...REPLICATED_STORE_IN_GO, classes: { ...REPLICATED_STORE_IN_GO.classes, ...OPTIONAL_COUNTER_IN_GO } },
    },
  }),
};

/** The settings that Labs 4B and 4C share. */
export const REPLICATED = {
  service: service(STORE),
  additions: [WITH_COUNTER],
  isElective: true,
  isAudited: true,
  laws: [
    messagesKeepTheirForm(formsOf(SERVER, "ErrWrongLeader")),
    clerksReportTheReply(SERVER),
    oneOkPerVersion(SERVER),
    nonLeadersReplyPromptly(`${SERVER}.get`, `${SERVER}.put`),
    clerksPause,
    oneHolder,
    onlyGetAndPut(SERVER),
    operationsEnd,
  ],
} satisfies Partial<LabDefinition>;
