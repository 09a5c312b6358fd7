/** Words the facts about too many requests, repeated rejections, and a log that isn't compacted. */
import { counted } from "../../../base/text/counted";
import { methodName } from "../../../engine/trace/event";
import type { ExcessFact, Waste } from "../../raft/facts/excess";
import type { RefusalFact, OwnEntry, RefusalPattern } from "../../raft/facts/refusals";
import { lastIndex } from "../../raft/saved-state";
import { type Wording, word, IN_LAST_2_S } from "../wording";
import { describePosition, describeNumber, entriesText } from "./positions";

export const TRAFFIC_FACTS: Wording<ExcessFact | RefusalFact> = {
  /** S0 sent 90 appendEntries requests to S1 in the last 2 s, and 88 of them had no entries. */
  traffic: ({ last, requests, waste }, { name }) => {
    const sent = `${name(last.server)} sent ${requests} ${methodName(last.method)} requests to ${name(last.to)} ${IN_LAST_2_S}`;
    return waste === undefined ? `${sent}.` : `${sent}, and ${waste.count} of them ${WASTE[waste.kind]}.`;
  },
  /** S0 received 3 snapshots from its service, most recently up to index 30. Its saved log holds no entries. */
  "no-compaction": ({ last, snapshots, saved }, { name }) => {
    const received = `${name(last.server)} received ${counted(snapshots, "snapshot")} from its service, most recently up to index ${last.index}.`;
    if (saved === undefined) return `${received} It never passed a snapshot to the persister.`;
    return `${received} Its saved log holds ${entriesText(saved.base + 1, lastIndex(saved))}.`;
  },
  /** S1 rejected 20 AppendEntries from S0 in the last 2 s, all with prevLogIndex 3 (term 1). It has saved exactly … */
  refusals: ({ last, count, pattern }, { name }) =>
    `${name(last.to)} rejected ${count} AppendEntries from ${name(last.server)} ${IN_LAST_2_S}${word(PATTERNS, pattern, count)}`,
};

const WASTE: Record<Waste["kind"], string> = {
  failed: "failed",
  empty: "had no entries",
  repeated: "repeated entries that the receiver had already confirmed",
};

/** Each continues the count of the rejections. */
const PATTERNS: Wording<RefusalPattern, number> = {
  /** . The requests had term 2, and it replied with term 3. */
  "other-term": ({ term, replyTerm }) => `. The requests had term ${term}, and it replied with term ${replyTerm}.`,
  /** , while prevLogIndex went from 50 to 31. */
  "backing-up": ({ first, last }) =>
    `, while prevLogIndex went from ${describeNumber(first)} to ${describeNumber(last)}.`,
  /** , 18 of them with prevLogIndex 3 (term 1). Its saved log ends at index 2. */
  stuck: ({ previous, same, own }, count) =>
    `, ${same === count ? "all" : `${same} of them`} with prevLogIndex ${describePosition(previous)}. ${word(OWN_ENTRIES, own, undefined)}`,
};

const OWN_ENTRIES: Wording<OwnEntry, undefined> = {
  "log-start": () => "Every log matches at that index.",
  impossible: () => "No log has an entry at that index.",
  confirmed: () => "It had confirmed that index before.",
  unconfirmed: () => "It has never confirmed that index to this leader.",
  "snapshot-end": () => "That is the last entry of its saved snapshot.",
  saved: () => "It has saved exactly that entry.",
  "saved-before-restart": () => "It saved exactly that entry before its restart.",
  /** Its saved snapshot covers up to index 9. */
  "in-snapshot": ({ end }) => `Its saved snapshot covers up to index ${end}.`,
  /** Its saved log ends at index 2. */
  "short-log": ({ end }) => `Its saved log ends at index ${end}.`,
  /** Its saved log ends at index 2, although it received a snapshot up to index 9. */
  "lost-snapshot": ({ end, snapshotEnd }) =>
    `Its saved log ends at index ${end}, although it received a snapshot up to index ${snapshotEnd}.`,
  /** Its saved entry at that index has term 2. */
  "other-term": ({ term }) => `Its saved entry at that index has term ${term}.`,
};
