/** Viewstamped Replication (Liskov and Cowling 2012). This folder holds everything that affects its verdicts. */
import { begunByAMajority } from "./begun-by-a-majority";
import { showsPoints } from "../../laws/shows-its-point";
import type { Protocol } from "../protocol";
import { differences } from "./differences";
import { lawWords } from "./law-words";
import { messageWords } from "./message-words";
import { points } from "./points";
import { replica } from "./replica";

export const vr: Protocol = {
  name: "vr",
  title: "Viewstamped Replication",
  replica,
  differences,
  topics: { startViewChange: "vote", doViewChange: "vote", startView: "vote", prepare: "log", commit: "log" },
  laws: [begunByAMajority, showsPoints(points)],
  lawWords,
  words: messageWords,
};
