/** Checks that a follower removes from its memory only entries that conflict with its leader's (Raft §5.3). */
import type { LogInMemory } from "../../memory";
import { endOfAppend, type AppendRequest } from "../../message";
import type { Scene } from "../../world";
import { Detector } from "../detector";
import { about } from "./append-success";
import { answeredAppendIn } from "./log-after-append";

export class RemovedEntries extends Detector {
  override end(scene: Scene): void {
    const { turn, world } = scene;
    const append = turn.waited.length === 0 ? answeredAppendIn(scene) : undefined;
    if (append === undefined || !append.call.delivery!.isAlone) return;
    const had = world.memory.before(turn.trigger).log;
    const has = world.memory.after(turn).log;
    if (had === undefined || has === undefined) return;
    const { request, answer, yes } = append;
    if (has.lastIndex >= lastUndisputed(request, had)) return;
    const from = this.name(answer.to);
    const truncates = `truncates its log from index ${had.lastIndex} to ${has.lastIndex}`;
    const more = about(append, has.lastIndex + 1);
    if (yes === false) {
      const did = `rejects ${from}'s AppendEntries after index ${request.prevLogIndex}, but ${truncates}`;
      this.blame("refusal-changes-nothing", answer, did, more);
    } else {
      const did = `${truncates}, although no entry from ${from} conflicts with index ${has.lastIndex + 1}`;
      this.blame("matching-entries-kept", answer, did, more);
    }
  }
}

/** Returns the index before the first entry that the request contradicts, or else the end of the log. */
function lastUndisputed(request: AppendRequest, log: LogInMemory): number {
  const { prevLogTerm, entries } = request;
  const first = endOfAppend(request) - entries.length;
  const terms = [prevLogTerm, ...entries.map(({ term }) => term)];
  const conflict = terms.findIndex((term, i) => first + i > 0 && (log.termOfIndex(first + i) ?? term) !== term);
  return conflict < 0 ? log.lastIndex : first + conflict - 1;
}
