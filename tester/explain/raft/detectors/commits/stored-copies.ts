/** Works out whether a majority may have stored an entry, whatever its leader was told. */
import type { NodeId } from "../../../../engine/trace/event";
import { mayCarryMore, endOfAppend } from "../../message";
import type { RaftFinding } from "../../rule";
import { lastIndex, termOfEntry } from "../../saved-state";
import type { World } from "../../world";

export function mayBeMajority({ voters }: World, servers: readonly NodeId[]): boolean {
  return !voters.ever.areTooFew([...new Set(servers)]);
}

/**
 * Returns the extra proof needed to blame a leader for committing too early. If a majority may have stored the entry,
 * the leader may have learned that from a message that we can't read, so the same event must also violate
 * "committed-by-a-majority".
 */
export function requiredProof(world: World, leader: NodeId, index: number): Pick<RaftFinding, "provenBy"> {
  const disk = world.server(leader).savedLog;
  const term = disk && termOfEntry(disk, index);
  const isStored = mayBeMajority(
    world,
    world.ids.filter((id) => id === leader || mayStore(world, id, index, term)),
  );
  return isStored ? { provenBy: "committed-by-a-majority" } : {};
}

/** Whether a server may have stored the entry. `term` is the term of the leader's entry, if it is known. */
function mayStore(world: World, id: NodeId, index: number, term: number | undefined): boolean {
  const disk = world.server(id).savedLog;
  if (disk !== undefined) {
    const own = termOfEntry(disk, index);
    return lastIndex(disk) >= index && (own === undefined || term === undefined || own === term);
  }
  return [...world.calls.values()].some(({ send, delivery, request }) => {
    if (send.to !== id || send.server >= world.servers || delivery === undefined) return false;
    if (request?.kind === "append") return endOfAppend(request) >= index;
    return mayCarryMore(request);
  });
}
