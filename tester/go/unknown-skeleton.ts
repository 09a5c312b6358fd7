/**
 * Detects Go code that may have been written for a skeleton (a course's starter code) that the kit doesn't know. It
 * gets no grade, rather than a zero.
 */
import { few } from "../base/text/few";
import { wordsOfStruct, type SkeletonClues, type Skeleton } from "./skeletons/skeleton";

/** The maximum number of functions that a message names. */
const NAMED_MAX = 10;

/** These match the Raft package's exported functions and methods, except those of the persister. */
const FUNCTION = /\bfunc\s+(?!MakePersister)([A-Z]\w*)/g;
const METHOD = /\bfunc\s*\((?![^()]*Persister\))[^()]*\)\s*([A-Z]\w*)\s*\(/g;

function findNames({ raft }: SkeletonClues, ...patterns: RegExp[]): string[] {
  return [...new Set(patterns.flatMap((pattern) => [...raft.matchAll(pattern)].map(([, name]) => name)))];
}

/**
 * Whether the package has a constructor or a method that a tester could call. A package with only helpers, such as
 * `DPrintf`, has no skeleton at all.
 */
export function hasRaft(clues: SkeletonClues): boolean {
  const hasConstructor = findNames(clues, FUNCTION).some((name) => /^(Make|New)/.test(name));
  return hasConstructor || findNames(clues, METHOD).some((name) => name !== "String");
}

/** Returns the skeleton's names that the submission lacks. */
export function findMissingNames({ names, rpc = "labrpc" }: Skeleton, clues: SkeletonClues): string[] {
  if (!hasRaft(clues)) return [];
  const { make, start, message, index } = names;
  const has = (pattern: string): boolean => new RegExp(pattern).test(clues.all);
  const hasFields = wordsOfStruct(clues.all, message).length > 0;
  const found: [string, boolean][] = [
    [make, has(`\\b(func|var)\\s+${make}\\b`)],
    [start, has(`\\)\\s*${start}\\s*\\(`)],
    ["GetState", has("\\)\\s*GetState\\s*\\(")],
    [message, has(`\\b${message}\\b`)],
    ...["Command", index].map((field): [string, boolean] => [
      `${message}.${field}`,
      !hasFields || has(`\\b${field}\\b`),
    ]),
    [`an import of ${rpc}`, has(`["/]${rpc}"`)],
  ];
  return found.flatMap(([name, isPresent]) => (isPresent ? [] : name));
}

/** @param difference how the submission differs from the closest skeleton, as a clause */
export function describeUnknownSkeleton({ title, names }: Skeleton, clues: SkeletonClues, difference: string): string {
  return (
    `raftlab doesn't know this code's skeleton, so there is no grade. Its Raft has ${few(findNames(clues, FUNCTION, METHOD), NAMED_MAX, "more").join(", ")}. ` +
    `The closest skeleton is that of ${title}, with ${names.make}, ${names.start}, GetState and ${names.message}, but ${difference}. ` +
    "An instructor can add a skeleton: see docs/extending/a-go-skeleton.md in raftlab's manual."
  );
}
