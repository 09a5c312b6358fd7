/**
 * Finds the parts of a program's messages or saved state that the Raft diagnosis couldn't parse, so that the report can
 * say which mistakes it can't show.
 */
import type { EncodedField } from "./confirming/confirmed-parse";
import type { World } from "./world";

export type UnreadablePart =
  | { kind: "unconfirmed"; fields: EncodedField[] }
  | {
      kind:
        | "messages"
        | "leader-messages"
        | "some-entries"
        | "vote-replies"
        | "append-replies"
        | "saved-indices"
        | "own-indices";
    }
  | { kind: "saved-state"; isJson: boolean };

export function findUnreadableParts(world: World): UnreadablePart[] {
  if (world.unconfirmed.size > 0) return [{ kind: "unconfirmed", fields: [...world.unconfirmed] }];
  const parts = findUnreadableMessages(world);
  if (world.saves.unread <= world.saves.read) return parts;
  const isJson = !world.run.facts.hasOwnHandout;
  return [...parts, world.savedStates.isUnplaced ? { kind: "saved-indices" } : { kind: "saved-state", isJson }];
}

function findUnreadableMessages(world: World): UnreadablePart[] {
  const calls = [...world.calls.values()].filter(({ send }) => send.server < world.servers);
  if (calls.length > 0 && calls.every(({ request }) => request === undefined)) return [{ kind: "messages" }];
  const parts: UnreadablePart[] = [];
  const hasRequest = (kind: string) => calls.some(({ request }) => request?.kind === kind);
  const ofLeaders = calls.filter(({ isByLeader }) => isByLeader);
  const unread = ofLeaders.filter(({ request }) => request === undefined);
  if (2 * unread.length > ofLeaders.length) parts.push({ kind: "leader-messages" });
  if (hasRequest("vote") && !world.canReadVoteReplies) parts.push({ kind: "vote-replies" });
  if (world.hasGaps) parts.push({ kind: "some-entries" });
  else if (hasRequest("append") && !world.canReadAppendReplies) parts.push({ kind: "append-replies" });
  return parts;
}
