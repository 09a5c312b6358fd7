/** The goals of the tests in which a controller meets a rival, a successor or an absent store. */
import { goal, type Goal, type RunView } from "raftlab/kit";
import { clientsIn, isServed, outlasts, type ClientOperation, type ClientRpc } from "../goals/client-rpcs";
import { longMs } from "./goals-of-moves";

/** The configuration store is always S0. */
const isToStore = ({ to }: ClientRpc): boolean => to === 0;

function callsOf(run: RunView, name: string): ClientOperation[] {
  return clientsIn(run).operations.filter(({ op }) => op === name);
}

/** Returns the calls of `initController` that got a group to take a step. */
function recoveriesIn(run: RunView): ClientOperation[] {
  return callsOf(run, "initController").filter(({ rpcs }) => rpcs.some((rpc) => !isToStore(rpc) && isServed(rpc)));
}

export function waitsForStore(op: string): Goal {
  return goal(`${op} can't reach the configuration store for a long time`, (run) =>
    callsOf(run, op).some(({ rpcs }) => outlasts(run, rpcs.filter(isToStore), longMs(run))),
  );
}

export const changeIsRecovered = goal(
  "a new controller finds a change that is half done",
  (run) => recoveriesIn(run).length > 0,
);

export const recoveryCrashes = goal("a new controller crashes while it finishes a change", (run) =>
  recoveriesIn(run).some(({ ended }) => ended === Infinity),
);

export const controllerComesBack = goal("a controller resumes after its successor has finished its change", (run) =>
  recoveriesIn(run).some((recovery) =>
    callsOf(run, "changeConfigTo").some(
      ({ began, ended }) => began < recovery.began && recovery.ended < ended && ended < Infinity,
    ),
  ),
);

export const proposalsRace = goal("two controllers propose changes at the same time", (run) =>
  callsOf(run, "changeConfigTo").some(({ ended }, i, all) => all[i + 1]?.began < ended),
);
