/** Viewstamped Replication (Liskov and Cowling 2012). Changes in this folder can affect verdicts. */
import { begunByAMajority } from "./begun-by-a-majority";
import { showsBehaviors } from "../../laws/shows-its-point";
import type { Protocol } from "../protocol";
import { lawWords } from "./law-words";
import { numbers } from "./numbers";
import { behaviors } from "./behaviors";
import { replica } from "./replica";

export const vr: Protocol = {
  name: "vr",
  title: "Viewstamped Replication",
  replica,
  differences: {
    forgets:
      "A replica keeps its log only in memory, and gets it from the others after a crash: at most f of 2f + 1 replicas may " +
      "have lost it at any time (VR §4.3).",
    takesTurns:
      "The primary of view v is replica v mod n: if the next k primaries are down, it takes k + 1 timeouts to get past them " +
      "(VR §4, §4.2).",
  },
  topics: { startViewChange: "vote", doViewChange: "vote", startView: "vote", prepare: "log", commit: "log" },
  laws: [begunByAMajority, showsBehaviors(behaviors)],
  lawWords,
  numbers,
};
