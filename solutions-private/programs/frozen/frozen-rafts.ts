/** Correct, model-written Rafts that share no text with the reference. The bank's mutants don't fit them, so each has its own. */
import type { Mutant } from "../change";
import type { Style } from "../styles/style";
import { BUGS, STYLES } from "./bugs";
import { bugs as inbox } from "./inbox/bugs";
import { bugs as mapLog } from "./map-log/bugs";
import { bugs as oneWay } from "./one-way/bugs";
import { bugs as promiseChains } from "./promise-chains/bugs";
import { bugs as tuples } from "./tuples/bugs";
import { bugs as zeroBased } from "./zero-based/bugs";

/** A mutant of one of them. */
export type OwnBug = Omit<Mutant, "folder" | "source">;

function frozenRaft(name: string, way: string, labs: Style["labs"], bugs: readonly OwnBug[]): Style {
  const folder = `frozen/${name}`;
  const mutants = bugs.map((bug) => ({ ...bug, name: `${bug.name}@${name}`, folder, source: "" }));
  return { name, way, labs, folder, changes: [], mutants };
}

const first = STYLES.map((style) => {
  const bugs = BUGS.filter((bug) => bug.style === style).map(({ mistake, ...bug }) => ({ ...bug, sin: mistake }));
  return frozenRaft(style, "Written without a look at the diagnosis.", ["2a", "2b", "2c"], bugs);
});

export const frozenRafts: readonly Style[] = [
  ...first,
  frozenRaft("map-log", "Closures, and a Map for the log, with a sentinel.", ["2a", "2b", "2c"], mapLog),
  frozenRaft("inbox", "An actor: all that happens is a letter in its inbox.", ["2a", "2b", "2c"], inbox),
  frozenRaft(
    "zero-based",
    "Counts from 0 on the wire, and keeps a snapshot's last entry.",
    ["2a", "2b", "2c", "2d"],
    zeroBased,
  ),
  frozenRaft("tuples", "Arrays for messages, entries and the saved state.", ["2a", "2b", "2c"], tuples),
  frozenRaft("one-way", "Answers by messages of its own, and has a heartbeat apart.", ["2a", "2b", "2c"], oneWay),
  frozenRaft("promise-chains", "Saves nothing, and looks at the clock every 15 ms.", ["2a", "2b"], promiseChains),
];
