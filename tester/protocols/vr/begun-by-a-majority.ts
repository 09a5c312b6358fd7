import { counted } from "../../base/text/counted";
import type { Law } from "../../laws/law";
import { nameIn, type NodeId } from "../../engine/trace/event";

/** A replica, and its logical time (see HappenedBefore) when it entered a view. */
interface Joined {
  replica: NodeId;
  epoch: number;
}

/**
 * Checks that a primary starts a view only after it has heard from f of the other 2f replicas in that view (VR §4.2
 * step 3). View 0 needs no view change, so it isn't checked. A replica that crashes partway through an event (`cut >
 * 0`) doesn't report which view it entered, so it counts as having entered every view.
 */
export const begunByAMajority: Law = {
  name: "begun-by-a-majority",
  title: "A new view needs logs from a majority",
  source: "VR §4.2",
  kind: "other",
  watches: ["state", "crash"],
  fold: (run, causality, { committed: majority }) => {
    const joined = new Map<number, Joined[]>();
    const interruptedTurns: Joined[] = [];
    return (event) => {
      if (event.kind === "crash" && event.cut > 0)
        interruptedTurns.push({ replica: event.server, epoch: causality.epochOf(event.server) });
      if (event.kind !== "state") return undefined;
      const { server, term: view, isLeader } = event;
      const replicas = joined.get(view) ?? [];
      joined.set(view, replicas);
      if (!replicas.some(({ replica }) => replica === server)) {
        replicas.push({ replica: server, epoch: causality.epochOf(server) });
      }
      if (!isLeader || view === 0) return undefined;
      const hasBeenHeardFrom = ({ replica, epoch }: Joined): boolean =>
        replica !== server && causality.listReached(server, replica, epoch).includes(server);
      const heard = new Set([...replicas, ...interruptedTurns].filter(hasBeenHeardFrom).map(({ replica }) => replica));
      if (majority.isMadeBy([server, ...heard])) return undefined;
      const name = nameIn(run, server);
      return {
        servers: [server],
        what: `${name} is primary of view ${view}, but too few other replicas have joined that view.`,
        expected: `messages from at least ${majority.size - 1} of the ${counted(run.servers - 1, "other replica")} in view ${view}${majority.weightsNote}`,
        got: heard.size === 0 ? "none" : `messages from ${[...heard].map((id) => nameIn(run, id)).join(", ")}`,
      };
    };
  },
};
