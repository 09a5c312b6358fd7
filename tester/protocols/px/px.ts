/** Multi-Paxos, after Lamport, and van Renesse and Altinbuken. This folder has all that decides a verdict about it. */
import { onlyStartedCommandsOr } from "../../laws/only-started-commands";
import { showsPoints } from "../../laws/shows-its-point";
import type { Protocol } from "../protocol";
import { electedByAMajority } from "../raft/laws/elected-by-a-majority";
import { differences } from "./differences";
import { lawWords } from "./law-words";
import { messageWords } from "./message-words";
import { points } from "./points";
import { replica } from "./replica";

/** What a new leader proposes for a slot in which nothing was accepted. It is handed up like any other command. */
const NO_OP = "null";

export const px: Protocol = {
  name: "px",
  title: "Multi-Paxos",
  replica,
  differences,
  topics: { prepare: "vote", accept: "log", decide: "log" },
  laws: [electedByAMajority, onlyStartedCommandsOr(NO_OP), showsPoints(points)],
  lawWords,
  words: messageWords,
};
