/** Collects the facts that go with the violation of a safety law in a Raft run. */
import type { NodeId, EventOf } from "../../../engine/trace/event";
import type { Cited } from "../../finding";
import { type ForeignSnapshot, findForeignSnapshot } from "../../foreign-snapshot";
import { isVoteCall } from "../detectors/elections/vote-calls";
import { savedEntry, type SavedState } from "../saved-state";
import type { Ending } from "./ending";

export type SafetyFact = Cited &
  (
    | { kind: "leader-without-votes" }
    | { kind: "votes-of-term"; term: number; votes: EventOf<"answer">[] }
    | { kind: "unsaved-entry"; apply: EventOf<"apply">; holders: number; servers: number }
    | { kind: "other-command"; start: EventOf<"start">; promised: number }
    | { kind: "other-snapshot"; sent: ForeignSnapshot }
    | { kind: "misplaced-log"; server: NodeId; first: number; base: number }
  );

export function findLeaderWithoutVotes({ rpcs }: Ending): SafetyFact[] {
  return rpcs.length === 0 ? [{ kind: "leader-without-votes" }] : [];
}

/** Lists the votes of a term that has two leaders. */
export function findVotesOfTerm(ending: Ending): SafetyFact[] {
  const last = ending.events[ending.violation.n];
  if (last?.kind !== "state") return [];
  const granted = ending.rpcs
    .filter(isVoteCall)
    .filter(({ request, reply }) => request.term === last.term && reply?.isSuccess === true);
  return granted.length === 0
    ? []
    : [{ kind: "votes-of-term", term: last.term, votes: granted.map(({ answer }) => answer!) }];
}

/** For an entry that was applied and later replaced, counts the servers that had saved it at the time (Raft §5.5). */
export function findLostEntry(ending: Ending): SafetyFact[] {
  const { world } = ending;
  const { n } = ending.violation;
  const conflictingApply = world.events[n];
  if (conflictingApply?.kind !== "apply" || world.saves.unread > 0) return [];
  const isReadable = (disk: SavedState) => disk.entries.every(({ command }) => command !== undefined);
  const { index } = conflictingApply;
  const firstApply = ending
    .eventsOf("apply")
    .find((each) => each.index === index && each.command !== conflictingApply.command);
  if (firstApply === undefined || firstApply.n >= n) return [];
  const disks = world.ids.map((id) => {
    const save = ending.eventsOf("save", id, 0, firstApply.n).at(-1);
    return save && world.read(save.state);
  });
  // The disks prove nothing if the program keeps its logs only in memory, or if a snapshot may cover the entry.
  if (disks.some((disk) => disk === undefined || disk.base >= index || !isReadable(disk))) return [];
  const holders = world.ids.filter((id) => savedEntry(disks[id]!, index)?.command === firstApply.command);
  if (!world.voters.ever.areTooFew(holders) || (holders.length === 0 && world.servers === 1)) return [];
  return [{ kind: "unsaved-entry", apply: firstApply, holders: holders.length, servers: world.servers }];
}

/** Finds the command that a leader accepted at an index where a different command was applied. */
export function findStartAtIndex(ending: Ending): SafetyFact[] {
  const applied = ending.events[ending.violation.n];
  if (applied?.kind !== "apply") return [];
  const started = ending.eventsOf("started").findLast(({ isLeader, index }) => isLeader && index === applied.index);
  const start = started && ending.eventsOf("start", started.server, 0, started.n).at(-1);
  return start === undefined ? [] : [{ kind: "other-command", start, promised: applied.index }];
}

export function findSnapshotSender({ world, violation }: Ending): SafetyFact[] {
  const found = findForeignSnapshot(world, violation);
  return found === undefined
    ? []
    : [{ kind: "other-snapshot", sent: found.mistake, nodes: found.servers, at: [found.n] }];
}

/** Finds a saved log whose first entry doesn't follow the snapshot index saved with it. */
export function findMisplacedLog({ world }: Ending): SafetyFact[] {
  const { misplaced } = world.savedStates;
  return misplaced === undefined ? [] : [{ ...misplaced, kind: "misplaced-log", nodes: [misplaced.server] }];
}
