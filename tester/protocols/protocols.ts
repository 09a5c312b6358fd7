/** The registry of the replication protocols that the kit can test, and the laws of each, worded as in its papers. */
import { demands } from "../laws/demands";
import { combineLaws } from "../laws/laws";
import type { Law } from "../laws/law";
import type { Majority } from "../engine/trace/majority";
import { votersOf, type Voters } from "../engine/trace/voters";
import { RAFT_NUMBERS, useProtocolWords, type Numbers } from "../engine/trace/numbers";
import type { EventOf, TraceEvent } from "../engine/trace/event";
import { plain } from "./plain/plain";
import type { Protocol, LawWording } from "./protocol";
import { px } from "./px/px";
import { byThrees } from "./raft/dialects/by-threes";
import type { Dialect } from "./raft/dialects/dialect";
import { noOps } from "./raft/dialects/no-ops";
import { ownTerms } from "./raft/dialects/own-terms";
import { renamed } from "./raft/dialects/renamed";
import { tieBreaker } from "./raft/dialects/tie-breaker";
import { raft } from "./raft/raft";
import { vr } from "./vr/vr";

/** Variants of Raft with one changed rule. A course can choose one in raftlab.config.ts. */
export const dialects: readonly Dialect[] = [byThrees, ownTerms, noOps, renamed, tieBreaker];

export const protocols: readonly Protocol[] = [raft, vr, px, plain, ...dialects];

/**
 * Returns the protocol with this name. Returns `plain` for an unknown name, such as one in a trace from a later
 * version.
 */
export function protocolOf(name: string): Protocol {
  return protocols.find((each) => each.name === name) ?? plain;
}

export function protocolIn([run]: readonly TraceEvent[]): Protocol {
  return protocolOf((run?.kind === "run" ? run.protocol : undefined) ?? raft.name);
}

/** Returns the voters at the start of a run. */
export function votersAtStart(events: readonly TraceEvent[]): Voters {
  return votersOf(events[0] as EventOf<"run">, protocolIn(events).voting);
}

export function majorityIn(events: readonly TraceEvent[]): Majority {
  return votersAtStart(events).committed;
}

/** Returns the laws of a protocol and a lab part, worded as in the protocol's papers. */
export function lawsOf(
  { laws, lawWords, numbers = RAFT_NUMBERS }: Protocol,
  labLaws: readonly Law[] = [],
): readonly Law[] {
  const all = combineLaws(laws, labLaws);
  if (lawWords === undefined) return all;
  return all.map((law) => rewordLaw(law, lawWords, numbers));
}

/**
 * Removes the word "Raft" from a demand's text, for another protocol. The trace keeps the original text, because it is
 * part of the run's hash.
 */
function withoutRaft(text: string): string {
  return text.replace(/^Raft's saved state/, "The saved state").replace("bytes of Raft state", "bytes of saved state");
}

/**
 * Rewords a law for a protocol. The `demands` law reports each demand under its own name, so each is reworded
 * separately.
 */
function rewordLaw(law: Law, words: LawWording, numbers: Numbers): Law {
  const wording = law === demands ? undefined : words[law.name];
  // Don't touch a law that the protocol has no wording for, because its messages may quote the submission.
  if (law !== demands && wording === undefined) return law;
  return {
    ...law,
    ...wording,
    fold: (...args) => {
      const check = law.fold(...args);
      return (event) => {
        const found = check(event);
        if (found === undefined) return undefined;
        const [what, expected, got] = [found.what, found.expected, found.got].map((text) =>
          useProtocolWords(law === demands ? withoutRaft(text) : text, numbers),
        );
        return { ...found, ...(found.law === undefined ? {} : words[found.law]), what, expected, got };
      };
    },
  };
}
