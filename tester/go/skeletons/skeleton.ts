/**
 * Describes the code that a course hands out, and what its own tester requires (docs/extending/a-go-skeleton.md).
 *
 * All skeletons share the scope `go-labs`, so a class may mix them. Reconsider this design for a skeleton without
 * raft.go or a `ClientEnd`, such as one on `net/rpc` or gRPC.
 *
 * The laws work unchanged for every skeleton. If Raft may wrap a snapshot, the trace has the service's text from inside
 * it. If Raft asserts that a command is an int, it gets a number, and the trace has the command's text.
 *
 * A departure from the paper that does no harm by itself is unchecked in every lab part. The laws that ask for a
 * majority are the exception, because nothing else tells Raft from an imitation. A demand can't be unchecked: an unmet
 * one ends its test, so a program could skip the rest. Scopes and a skeleton's `allows` leave demands out instead.
 *
 * All skeletons share one list of unchecked laws. Reconsider that if a course can name its skeleton, since students
 * could then no longer imitate another.
 */
import type { GoFeature } from "../wasm/program";
import type { Leniency, UncheckedLaws } from "../../engine/runtime/program";

/** What a submission's files show of their skeleton. */
export interface SkeletonClues {
  /** The name of the Raft package's folder. */
  folder: string;
  /** The student's code without its comments: in the Raft package, and in all packages. */
  raft: string;
  all: string;
  /** The Raft package with its comments. */
  commented: string;
  /** The course's tester, if the submission includes it. */
  tester: string;
}

export interface Skeleton {
  title: string;
  /**
   * The skeletons of one series can run their services on each other's Raft. By default a skeleton is its own series.
   */
  series?: string;
  /**
   * Whether the submission was written for this skeleton. The first in skeletons.ts that fits is used. Look for
   * something that students can't change, such as an import or a field.
   */
  fits(clues: SkeletonClues): boolean;
  /**
   * The names in package raft: its constructor, its method for a new command, its message type, and that type's index
   * field.
   */
  names: { make: string; start: string; message: string; index: string };
  /**
   * The import path of the RPC package, unless it ends in `labrpc`. The kit's `labrpc` replaces that package, which
   * must have a `ClientEnd` with MIT's `Call`.
   */
  rpc?: string;
  /**
   * Go code for a constructor or methods that differ from MIT's. It declares `adapted`, with the parameters of MIT's
   * `Make`. Without a `persister`, it gets an empty struct. Its result needs `Start` and `GetState`, and may have
   * `Kill`.
   */
  adapter?: string;
  /**
   * The persister's folder, unless it is in package raft, its methods that save, and whether it copies the caller's
   * bytes.
   */
  persister?: { folder?: string; saves: readonly string[]; copies: boolean };
  /**
   * What the course's labs include besides elections and the log: `persistence` (2C), `snapshots` (2D), `store` (3A),
   * `store-snapshots` (3B) and `services` (Labs 1, 4 and 5). The other lab parts get no grade.
   */
  parts: readonly GoFeature[];
  /** What the course's tester accepts, although raftlab's own labs don't. */
  allows: readonly Leniency[];
  /** The laws that the course's tester doesn't check. By default it checks all. */
  unchecked?: UncheckedLaws;
  /** True if the course's tester never calls `CondInstallSnapshot`, even if a Raft has that method. */
  installsAtOnce?: boolean;
  /** The key of the course's lab numbers in each lab part's scope, if they differ from raftlab's. */
  numbering?: number;
  /** A message about the course's labs that raftlab doesn't test. */
  untaken: string;
}

/**
 * What departs from the paper, but by itself loses no command and makes no two servers disagree. If such harm follows,
 * another law ends the run. MIT's tester asks for a server's term and role only now and then, and notices an early
 * commit only if the leader is cut off from the majority. It accepts an entry that nobody started, such as a no-op,
 * wherever it expects no particular index.
 */
const HABITS = ["saved-role", "lower-term", "term-of-start", "early-commit", "only-started-commands", "old-snapshot"];

/**
 * What MIT's tester doesn't check, nor those that derive from it. They read `applyCh` only in the Raft labs, and look
 * for repeats only if they take snapshots.
 *
 * Students choose their skeleton with their files, so all that share a lab part must list the same laws for it. That is
 * why repeats count in 2D even for the edition of 2021, whose tester skips them.
 */
export const UNCHECKED_AT_MIT: UncheckedLaws = {
  log: [...HABITS, "repeated-entry"],
  snapshots: HABITS,
  service: [...HABITS, "repeated-entry", "gap"],
};

/** Returns the words in the declaration of a struct, which include the names of its fields. */
export function wordsOfStruct(code: string, name: string): string[] {
  return new RegExp(`\\b${name}\\s+struct\\s*\\{((?:[^{}]|\\{[^{}]*\\})*)`).exec(code)?.[1].match(/\w+/g) ?? [];
}

/** Whether a Raft has the interface for snapshots that MIT introduced in 2021, or the submitted tester demands it. */
export function takesSnapshots({ raft, tester }: SkeletonClues): boolean {
  const isDeclared = /\)\s*Snapshot\s*\(/.test(raft) && /\bSnapshotValid\b/.test(raft);
  return isDeclared || (/\.Snapshot\(/.test(tester) && /\.SnapshotValid\b/.test(tester));
}

/**
 * Whether the submitted tester asks Raft before it installs a snapshot. Some students add that call to a later edition.
 */
export function asksToInstall({ tester }: SkeletonClues): boolean {
  return /\bCondInstallSnapshot\b/.test(tester);
}
