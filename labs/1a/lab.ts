/** The definition of Lab 1A: its service, laws and tests. */
import { lab, service } from "raftlab/kit";
import { askedOnce, BEYOND } from "../shared/go-labs";
import { SINGLE_STORE_IN_GO } from "../shared/go/store";
import {
  clerksReportTheReply,
  formsOf,
  messagesKeepTheirForm,
  versionsAreLinearizable,
} from "../shared/versioned/laws";
import { maybeMeansRejectedRetry } from "../shared/versioned/maybe";
import { oneOkPerVersion } from "../shared/versioned/one-ok";
import { operationsEnd } from "../shared/versioned/progress";
import { SINGLE_STORE } from "../shared/versioned/store";
import oneClerk from "./scenarios/one-clerk";
import anyKey from "./scenarios/any-key";
import race from "./scenarios/race";
import manyClerks from "./scenarios/many-clerks";
import lostReply from "./scenarios/lost-reply";
import lostRequest from "./scenarios/lost-request";
import lateMessages from "./scenarios/late-messages";
import serverAway from "./scenarios/server-away";
import unreliable from "./scenarios/unreliable";
import raceUnreliable from "./scenarios/race-unreliable";

export default lab({
  title: "a store with versions",
  service: service({
    ...SINGLE_STORE,
    name: "single-store",
    model: versionsAreLinearizable(),
    languages: { go: SINGLE_STORE_IN_GO },
  }),
  isElective: true,
  laws: [
    messagesKeepTheirForm(formsOf("Store")),
    clerksReportTheReply("Store"),
    oneOkPerVersion("Store"),
    operationsEnd,
    maybeMeansRejectedRetry("Store"),
  ],
  gaps: ["starter/versioned/store.ts", "starter/versioned/clerk.ts"],
  steps: [
    { title: "write the store, and a clerk that sends each request once", tests: ["one-clerk", "any-key", "race"] },
    { title: "make the clerk retry", tests: ["server-away"] },
    { title: "return `ErrMaybe` where the outcome is uncertain", tests: ["lost-reply", "lost-request"] },
  ],
  scenarios: {
    "one-clerk": oneClerk,
    "any-key": anyKey,
    race,
    "many-clerks": manyClerks,
    "lost-reply": lostReply,
    "lost-request": lostRequest,
    "late-messages": lateMessages,
    "server-away": serverAway,
    unreliable,
    "race-unreliable": raceUnreliable,
  },
  races: { race: (key) => ({ read: ["get", key], write: ["put", key, key, 0] }) },
  scopes: {
    "go-labs": {
      numbers: { 2025: "2" },
      beyond: { "late-messages": BEYOND.repeats },
      scenarios: { "late-messages-asked-once": askedOnce(lateMessages) },
    },
  },
});
