import type { EventOf } from "../../../engine/trace/event";
import type { DetectorOf } from "../findings";
import { isOfTurn, type Scene, type SeenCall } from "../world";

/**
 * What the rules of the log ask for (Raft §5.3, §5.4.1), held against what a server has confirmed, where nothing is saved
 * or the saved state can't be read.
 */
export const toldLogs: DetectorOf = (findings) => {
  return {
    effect(effect, scene) {
      const { now, world, turn } = scene;
      if (effect.kind !== "answer" || (now.disk !== undefined && !now.savesNothing)) return;
      const call = world.calls.get(effect.call);
      if (call?.delivery === undefined || call.isProbe || !isOfTurn(turn, effect)) return;
      const { yes, term } = world.replyOf(effect);
      if (call.request?.kind === "vote" && yes === true) onVote(effect, call, scene);
      if (call.request?.kind === "append" && yes === true) onSuccess(effect, call, scene);
      if (call.request?.kind === "append" && yes === false && term === call.request.term)
        onRefusal(effect, call, scene);
    },
  };

  function onVote(effect: EventOf<"answer">, { request }: SeenCall, { now }: Scene): void {
    const own = now.told.end;
    if (request?.kind !== "vote" || request.log === undefined || own === undefined) return;
    const { term, log, candidate } = request;
    if (log.term > own.term || (log.term === own.term && log.index >= own.index)) return;
    const what =
      `${findings.name(now.id)}, whose log ends at index ${own.index} (term ${own.term}), votes in term ${term} for ` +
      `${findings.name(candidate)}, whose log ends at index ${log.index} (term ${log.term})`;
    findings.add("vote-for-up-to-date-logs", effect, [now.id, candidate], what, { term });
  }

  function onSuccess(effect: EventOf<"answer">, { request, send, delivery }: SeenCall, { now }: Scene): void {
    const end = now.told.end;
    if (request?.kind !== "append" || end === undefined || delivery!.before.term > request.term) return;
    const { prevLogIndex: prev, prevLogTerm, term } = request;
    const own = now.told.toldTermOf(prev);
    if (own === prevLogTerm || (own === undefined && !now.told.isWhole)) return;
    if (now.told.removed.get(prev) === prevLogTerm) {
      const what = `${findings.name(now.id)} goes on after index ${prev} of term ${prevLogTerm}, which a conflict before it should have removed`;
      return findings.add("conflicts-removed", effect, [now.id, send.server], what, {
        term,
        index: prev,
        isHint: true,
      });
    }
    const has = own === undefined ? `its log ends at index ${end.index}` : `its own is of term ${own}`;
    const from = findings.name(send.server);
    const what = `${findings.name(now.id)} answers success to ${from} for entries after index ${prev} of term ${prevLogTerm}, where ${has}`;
    findings.add("previous-entry-checked", effect, [now.id, send.server], what, { term, index: prev });
  }

  /** It lacks what it has confirmed, after a message that gave no reason to remove it. */
  function onRefusal(effect: EventOf<"answer">, { request, send }: SeenCall, { now }: Scene): void {
    if (request?.kind !== "append") return;
    const { prevLogIndex: prev, prevLogTerm, term } = request;
    const { short } = now.told;
    if (now.told.toldTermOf(prev) !== prevLogTerm || short === undefined || short.end >= prev) return;
    const [name, from] = [findings.name(now.id), findings.name(send.server)];
    const what = `${name} has confirmed index ${prev}, has then taken a message whose last entry is index ${short.end}, and refuses what ${from} sends after index ${prev}`;
    findings.add("matching-entries-kept", effect, [now.id, send.server], what, { term, index: prev });
  }
};
