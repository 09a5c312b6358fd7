/**
 * Checks that a rejected AppendEntries changes nothing, and that a successful one removes only conflicts (Raft §5.3).
 */
import type { RaftFindings } from "../../findings";
import { savedEntry, lastIndex, termOfEntry, type SavedState } from "../../saved-state";
import { isSettledAround } from "../../seen";
import type { Scene } from "../../world";
import { firstIn } from "../detector";
import { AppendDetector, type AnsweredAppend } from "./append-detector";
import type { AppendSuccess } from "./append-success";

export class LogAfterAppend extends AppendDetector {
  constructor(
    findings: RaftFindings,
    private readonly successes: AppendSuccess,
  ) {
    super(findings);
  }

  override end(scene: Scene): void {
    const { turn, now, before, world } = scene;
    const append = answeredAppendIn(scene);
    if (append === undefined || this.successes.lagging.has(now.id) || !isSettledAround(now, append.call)) return;
    const [had, has] = [before.disk, now.disk];
    if (had === undefined || has === undefined) return;
    const { yes } = world.replyOf(append.answer);
    if (yes === false) this.checkRefusal(append, had, has);
    const isSaved = firstIn(turn, "save") !== undefined;
    if (yes === true && isSaved && before.term <= append.request.term) this.checkLength(append, had, has);
  }

  private checkRefusal(append: AnsweredAppend, had: SavedState, has: SavedState): void {
    const { prevLogIndex: prev, entries, term } = append.request;
    const isChanged = has.entries.some((entry, i) => {
      const index = has.base + 1 + i;
      return (
        index > had.base && termOfEntry(had, index) !== entry.term && entries.some((sent) => sent.term === entry.term)
      );
    });
    if (!isChanged) return;
    const did = `rejects the entries that ${this.name(append.call.send.server)} sends after index ${prev} in term ${term}, but stores them anyway`;
    this.blame("refusal-changes-nothing", append, did, prev + 1);
  }

  private checkLength(append: AnsweredAppend, had: SavedState, has: SavedState): void {
    const { prevLogIndex: prev, entries } = append.request;
    const [end, oldEnd, newEnd] = [prev + entries.length, lastIndex(had), lastIndex(has)];
    const from = this.name(append.call.send.server);
    const conflict = entries.findIndex(({ term }, i) => (savedEntry(had, prev + 1 + i)?.term ?? term) !== term);
    if (conflict >= 0 && newEnd > end && oldEnd > end) {
      const did = `overwrites index ${prev + 1 + conflict} with an entry from ${from}, but keeps the entries that followed the old one`;
      this.blame("conflicts-removed", append, did, end + 1);
    } else if (newEnd > Math.max(oldEnd, end)) {
      const did = `had saved entries up to index ${oldEnd} and receives entries up to index ${end} from ${from}, but saves a log that ends at index ${newEnd}`;
      this.blame("entries-stored-as-sent", append, did, end + 1);
    } else if (conflict < 0 && newEnd < oldEnd && oldEnd > end && end >= had.base) {
      const did = `truncates its log from index ${oldEnd} to ${newEnd}, although ${from}'s entries up to index ${end} match its own`;
      this.blame("matching-entries-kept", append, did, newEnd + 1);
    }
  }
}

/**
 * Returns the AppendEntries that started this turn, if the turn ran to completion and its first reply is to that
 * request.
 */
function answeredAppendIn({ turn, call }: Scene): AnsweredAppend | undefined {
  if (turn.isCut || turn.trigger.kind !== "deliver" || call?.request?.kind !== "append") return undefined;
  const answer = firstIn(turn, "answer");
  return answer?.call === turn.trigger.call ? { call, request: call.request, answer } : undefined;
}
