/**
 * Multi-Paxos, as described by Lamport and by van Renesse and Altinbuken. Changes in this folder can affect verdicts.
 */
import { onlyStartedCommandsOr } from "../../laws/only-started-commands";
import { showsBehaviors } from "../../laws/shows-its-point";
import type { Protocol } from "../protocol";
import { electedByAMajority } from "../raft/laws/elected-by-a-majority";
import { lawWords } from "./law-words";
import { numbers } from "./numbers";
import { behaviors } from "./behaviors";
import { replica } from "./replica";

/** The command that a new leader proposes for an empty slot. It is applied like any other command. */
const NO_OP = "null";

export const px: Protocol = {
  name: "px",
  title: "Multi-Paxos",
  replica,
  differences: {
    ownTerms:
      "A ballot belongs to one server. Another server adopts it only by promising or accepting in that ballot, and a " +
      "heartbeat alone needn't cause either (Paxos Made Simple §2.2).",
    noOps: "A new leader fills slots that have no command with no-ops (Paxos Made Simple §3).",
  },
  topics: { prepare: "vote", accept: "log", decide: "log" },
  laws: [electedByAMajority, onlyStartedCommandsOr(NO_OP), showsBehaviors(behaviors)],
  lawWords,
  numbers,
};
