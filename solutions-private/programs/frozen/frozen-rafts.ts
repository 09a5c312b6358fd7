/** Correct, model-written Rafts that share no text with the reference. They were written without knowledge of the diagnosis. */
import { LAB_2, type Style } from "../styles/style";

function frozenRaft(name: string, way: string, labs = LAB_2.slice(0, 3)): Style {
  return { name, way, labs, folder: `frozen/${name}`, changes: [] };
}

export const frozenRafts: readonly Style[] = [
  frozenRaft("go-port", "Written as a port from Go."),
  frozenRaft("closures", "Keeps its state in closures."),
  frozenRaft("object-oriented", "Divided into several classes."),
  frozenRaft("map-log", "Closures, and a Map for the log, with a sentinel."),
  frozenRaft("inbox", "An actor: all that happens is a letter in its inbox."),
  frozenRaft("zero-based", "Counts from 0 on the wire, and keeps a snapshot's last entry.", [...LAB_2]),
  frozenRaft("tuples", "Arrays for messages, entries and the saved state."),
  frozenRaft("one-way", "Answers by messages of its own, and has a heartbeat apart."),
  frozenRaft("promise-chains", "Saves nothing, and looks at the clock every 15 ms.", ["2a", "2b"]),
];
