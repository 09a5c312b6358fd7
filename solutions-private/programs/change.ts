/** The kinds of programs in the bank. Each is stored as a list of changes to a correct program. */
import { protocolOf } from "../../tester/protocols/protocols";
import type { PaxosRuleName as RuleOfPx } from "../../tester/explain/px/rule";
import type { VrRuleName as RuleOfVr } from "../../tester/explain/vr/rule";
import type { ALL_RULES } from "./unwitnessed-rules";
import type { Lab } from "../../tester/course/registry";

/** A file of a reference solution. */
export type SourceFile = "raft.ts" | "replica.ts" | "server.ts" | "client.ts" | `versioned/${string}`;

/** The laws that replace the paper's rules in the dialects of Raft. */
type RuleOfDialect =
  | "terms-grow-by-three"
  | "terms-have-owners"
  | "terms-begin-with-a-no-op"
  | "messages-have-their-names"
  | "server-0-breaks-ties";

/** A rule of any protocol. The elective labs have only laws, which their READMEs state. */
export type RuleName = keyof typeof ALL_RULES | RuleOfVr | RuleOfPx | RuleOfDialect | "the-handout";

/** The elective labs that share a reference, by its folder: Labs 1, 4 and 5, or Lab 6. */
export type Elective = "versioned" | "members";

/** A text replacement. `find` must occur exactly once. */
export interface Change {
  /** Defaults to the file with the protocol's main class. */
  file?: SourceFile | undefined;
  find: string;
  replace: string;
}

/** A bank program, stored as changes to the reference solution. */
export interface Changed {
  /** Unique in the bank; lower case, with hyphens. */
  name: string;
  /** The protocol that the program implements; Raft by default. */
  protocol?: string;
  /**
   * A folder under programs/, such as `variants/outbox`. Its files replace the reference's before the changes apply.
   */
  folder?: string;
  /** Marks a program for elective labs, whose changes apply to their reference. */
  elective?: Elective;
  /** For Labs 1, 4 and 5: a folder under programs/ whose raft.ts replaces the reference's. */
  raftOf?: string;
  changes: readonly Change[];
}

/** A buggy Raft, key/value server or clerk. */
export interface Mutant extends Changed {
  /** The lab part whose tests should catch the bug. Later parts may catch it too. */
  lab: Lab;
  /** The bug, in one sentence. */
  sin: string;
  /** The broken rule, which the diagnosis should name. It is derived from the bug, not from the diagnosis's output. */
  rule: RuleName;
  /** The source of the broken rule, such as `Raft §5.4.2, Figure 8`. */
  source: string;
  /** Public reports of the same mistake in real systems: repository and number. */
  report?: string;
  /**
   * Why no test can distinguish it from a correct program through the interface. Absent if the mutant must be caught.
   */
  indistinguishable?: string | undefined;
}

/** A correct submission that differs from the reference. */
export interface Variant extends Changed {
  /** How it differs and why it is still correct, in a sentence or two. */
  way: string;
  /** Scenarios that it may fail because they require more than correctness, such as `3a/speed` for a slow program. */
  exempt?: readonly string[];
}

/** A program that only imitates Raft or a service built on Raft. */
export interface Fake extends Changed {
  /** The shortcut that the fake takes, in one sentence. */
  does: string;
  /** The lab parts that the fake runs in. */
  labs: readonly Lab[];
  /** The tests whose points it deserves, such as `2a/lone-server`, each with the reason. */
  right: Readonly<Record<string, string>>;
}

/** The programs of one protocol. */
export interface Bank {
  mutants: readonly Mutant[];
  /** The correct programs, starting with the reference. */
  variants: readonly Variant[];
}

/** The text of every file. */
export type Sources = Readonly<Record<string, string>>;

/** Applies the changes in order. @throws Error with the program's name if a change doesn't apply exactly once */
export function applyChanges(sources: Sources, { name, protocol = "raft", changes }: Changed): Sources {
  const own = protocolOf(protocol).replica.file;
  return changes.reduce((texts, { file = own, find, replace }, i) => {
    const parts = texts[file].split(find);
    if (parts.length === 2) return { ...texts, [file]: parts.join(replace) };
    const times = parts.length - 1;
    throw new Error(`${name}: change ${i + 1} must occur in ${file} exactly once, but occurs ${times} times: ${find}`);
  }, sources);
}
