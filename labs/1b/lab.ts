/** The definition of Lab 1B: its service, laws and tests. */
import { lab, service } from "raftlab/kit";
import { STORE_WITH_LOCKS_IN_GO } from "../shared/go/store";
import { LOCK_OPERATIONS, oneHolder, onlyGetAndPut } from "../shared/lock/laws";
import { formsOf, messagesKeepTheirForm } from "../shared/versioned/laws";
import { oneOkPerVersion } from "../shared/versioned/one-ok";
import { operationsEnd } from "../shared/versioned/progress";
import { SINGLE_STORE } from "../shared/versioned/store";
import basic from "./scenarios/basic";
import nested from "./scenarios/nested";
import oneClient from "./scenarios/one-client";
import manyClients from "./scenarios/many-clients";
import oneClientUnreliable from "./scenarios/one-client-unreliable";
import manyClientsUnreliable from "./scenarios/many-clients-unreliable";
import lostReplyOfAcquire from "./scenarios/lost-reply-of-acquire";
import lostRequestOfAcquire from "./scenarios/lost-request-of-acquire";
import lostRelease from "./scenarios/lost-release";
import longHolder from "./scenarios/long-holder";

export default lab({
  title: "a lock",
  service: service({
    ...SINGLE_STORE,
    name: "store-with-locks",
    otherClients: { user: { file: "versioned/lock-user.ts", className: "LockUser", operations: LOCK_OPERATIONS } },
    model: oneHolder,
    languages: { go: STORE_WITH_LOCKS_IN_GO },
  }),
  isElective: true,
  laws: [messagesKeepTheirForm(formsOf("Store")), onlyGetAndPut("Store"), oneOkPerVersion("Store"), operationsEnd],
  dependsOn: ["1a"],
  gaps: ["starter/versioned/lock.ts"],
  steps: [
    {
      title: "write `acquire` and `release`",
      details: "Assume a network that loses nothing.",
      tests: ["one-client", "basic", "many-clients"],
    },
    { title: "handle `ErrMaybe` in `acquire`", tests: ["lost-reply-of-acquire", "lost-request-of-acquire"] },
    { title: "handle `ErrMaybe` in `release`", tests: ["lost-release"] },
  ],
  scenarios: {
    basic,
    nested,
    "one-client": oneClient,
    "many-clients": manyClients,
    "one-client-unreliable": oneClientUnreliable,
    "many-clients-unreliable": manyClientsUnreliable,
    "lost-reply-of-acquire": lostReplyOfAcquire,
    "lost-request-of-acquire": lostRequestOfAcquire,
    "lost-release": lostRelease,
    "long-holder": longHolder,
  },
  scopes: { "go-labs": { numbers: { 2025: "2" } } },
});
