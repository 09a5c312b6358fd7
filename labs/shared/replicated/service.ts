/** The replicated store of Labs 4B and 4C, and its laws. */
import { service, type LabDefinition } from "raftlab/kit";
import { COUNTER } from "../counter/classes";
import { SUBMIT } from "../counter/laws";
import { lawForFailedCheck } from "../failed-check";
import { withCounterInGo } from "../go/counter";
import { REPLICATED_STORE_IN_GO } from "../go/store";
import { LOCK_OPERATIONS, oneHolder, onlyGetAndPut } from "../lock/laws";
import { clerksReportTheReply, formsOf, messagesKeepTheirForm, versionsAreLinearizable } from "../versioned/laws";
import { maybeMeansRejectedRetry } from "../versioned/maybe";
import { oneOkPerVersion } from "../versioned/one-ok";
import { nonLeadersReplyPromptly, operationsEnd } from "../versioned/progress";
import { leadersDontRefuse } from "../versioned/refusals";
import { OPERATIONS } from "../versioned/store";

const SERVER = "ReplicatedStore";

export const clerksPause = lawForFailedCheck({
  id: "a-clerk-doesn-t-flood-the-servers",
  title: "A clerk doesn't flood the servers",
  what: "A clerk sent too many requests while there was no leader.",
});

const putNewKey = (unique: string) => ["put", unique.slice(0, 40), unique, 0] as const;

/** The counter of Lab 4A is a second service on the same state machine layer. Only Lab 4C needs it. */
const store = service({
  name: "replicated-store",
  server: { file: "versioned/replicated-store.ts", className: SERVER },
  clerk: { file: "versioned/replicated-clerk.ts", className: "ReplicatedClerk" },
  operations: OPERATIONS,
  otherServers: { counter: { ...COUNTER.server, isOptional: true } },
  otherClients: {
    user: { file: "versioned/replicated-lock-user.ts", className: "ReplicatedLockUser", operations: LOCK_OPERATIONS },
    counter: { ...COUNTER.clerk, operations: COUNTER.operations, isOptional: true },
  },
  neverTwice: [`${SERVER}.put`, SUBMIT],
  tellsLayers: true,
  model: versionsAreLinearizable(),
  // A random workload doesn't track versions, so `write` creates a new key, and `others` guesses the version.
  walk: {
    read: ["get", "k0"],
    write: putNewKey,
    writeApart: putNewKey,
    others: (unique, count) => [["put", `k${Math.floor(count / 4)}`, unique, count % 4]],
  },
  languages: { go: withCounterInGo(REPLICATED_STORE_IN_GO) },
});

/** @param otherMethods more methods that a server must answer promptly if it doesn't lead */
export function storeLaws(...otherMethods: string[]): NonNullable<LabDefinition["laws"]> {
  return [
    messagesKeepTheirForm(formsOf(SERVER, "ErrWrongLeader")),
    clerksReportTheReply(SERVER),
    oneOkPerVersion(SERVER),
    nonLeadersReplyPromptly(`${SERVER}.get`, `${SERVER}.put`, ...otherMethods),
    clerksPause,
    oneHolder,
    onlyGetAndPut(SERVER),
    operationsEnd,
  ];
}

/** They come last, so that a wrong result in the same event is reported first. */
export const PUT_LAWS = [leadersDontRefuse(`${SERVER}.put`), maybeMeansRejectedRetry(SERVER)];

/** The settings that Labs 4B and 4C share. */
export const REPLICATED = {
  service: store,
  isElective: true,
  isAudited: true,
  laws: [...storeLaws(), ...PUT_LAWS],
} satisfies Partial<LabDefinition>;
