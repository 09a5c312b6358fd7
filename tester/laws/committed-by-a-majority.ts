import { canonical } from "../engine/trace/canonical";
import { brief } from "../engine/trace/brief";
import { nameIn, type EventOf, type NodeId } from "../engine/trace/event";
import type { HappenedBefore } from "./happened-before";
import { INAPPLICABLE, type Law } from "./law";

/** A call to `start`: the server that got the command, and its logical time (its epoch; see happened-before.ts). */
interface Start {
  server: NodeId;
  epoch: number;
  /** The number of its event. */
  n: number;
}

/**
 * An entry may be applied only after a majority stores it (Raft §5.3). So a server that applies it must have learned,
 * directly or indirectly, that a majority has received the command. A key/value service submits commands inside the
 * servers, where the tester can't see them. In that case, `answeredByTheService` checks the replies to clerks instead.
 */
export const committedByAMajority: Law = {
  name: "committed-by-a-majority",
  title: "An entry is applied only after a majority stores it",
  source: "Raft §5.3",
  kind: "other",
  watches: ["start", "return", "apply"],
  fold: (run, causality, voters) => {
    if (run.role !== "raft") return INAPPLICABLE;
    const starts = new Map<string, Start[]>();
    /** For each server, the event at which each peer last replied to it. */
    const replies = Array.from({ length: run.servers }, () => new Map<NodeId, number>());
    const hasHeardFromMajoritySince = ({ server, n }: Start): boolean =>
      voters.possible.mayBeMadeBy([
        server,
        ...[...replies[server]].flatMap(([peer, at]) => (at > n && peer !== server ? peer : [])),
      ]);
    return (event) => {
      if (event.kind === "return") replies[event.server]?.set(event.from, event.n);
      if (event.kind === "start") {
        const { server, command, n } = event;
        const text = canonical(command);
        starts.set(text, [...(starts.get(text) ?? []), { server, n, epoch: causality.epochOf(server) }]);
      }
      if (event.kind !== "apply") return undefined;
      const startsOfCommand = starts.get(canonical(event.command));
      // The command was never passed to `start`. `onlyStartedCommands` reports that.
      if (startsOfCommand === undefined) return undefined;
      const knownHolders = findKnownHolders(event, startsOfCommand, causality);
      // The sets of voters whose majority could have committed this index. There are several only if the voters change.
      const deciding = voters.deciding(event.index);
      if (deciding.mayBeMadeBy(knownHolders)) return undefined;
      const wholeCluster = deciding.wholeClusterMajority(run);
      const needed = wholeCluster
        ? `at least ${wholeCluster.size} of ${run.servers} servers`
        : `a majority of the voters ${deciding.text(run)}`;
      const name = nameIn(run, event.server);
      return {
        servers: [event.server],
        what: `${name} applies index ${event.index}, but it can't know yet that a majority stores it.`,
        expected: `${needed} known to have ${brief(event.command)}${wholeCluster?.weightsNote ?? ""}`,
        got: knownHolders.length === 0 ? "none" : knownHolders.map((id) => nameIn(run, id)).join(", "),
        // If the leader heard from a majority after it got the command, the violation gets a clause: a name under which
        // a course may choose not to check this milder case.
        ...(startsOfCommand.some(hasHeardFromMajoritySince) && { clause: "early-commit" }),
      };
    };
  },
};

/** Returns the servers that have received the command, as far as the applying server can know. */
function findKnownHolders({ server }: EventOf<"apply">, starts: readonly Start[], causality: HappenedBefore): NodeId[] {
  if (starts.length === 1) return causality.listReached(server, starts[0].server, starts[0].epoch);
  return [...new Set(starts.flatMap((start) => causality.listReached(server, start.server, start.epoch)))];
}
