/**
 * A dialect is Raft with one rule changed, for one course or semester. A standard Raft solution fails it, but a student
 * who understands the solution can adapt it in a few lines.
 *
 * A dialect is a protocol, so traces, tokens and `--protocol` can already name it. If its rule were a field of a
 * scenario or a run, every law would have to know every variant. Reconsider this if two changed rules must hold at
 * once, since their combinations would need names.
 *
 * A dialect changes only what tests can see in every correct program, and it keeps the scenarios' demands for progress.
 * Most scenarios cut off a minority and demand progress, so weighted votes must not change the majorities of an
 * odd-sized cluster.
 *
 * The text that a dialect adds to the README is in the same file as its law, so that the two agree.
 */
import type { Law } from "../../../laws/law";
import type { Protocol } from "../../protocol";
import { raft } from "../raft";

/**
 * One replacement in a README. `find` must occur exactly once in the file, and a space in it matches any whitespace.
 */
interface ReadmeChange {
  file: string;
  find: string;
  replace: string;
}

export interface Dialect extends Protocol {
  /** The changed rule, as it is stated to students. */
  rule: string;
  /** The name of the law that checks the changed rule. */
  changed: string;
  /** The names of the diagnosis rules for standard Raft that don't apply to this dialect. */
  without: readonly string[];
  /** The edits that add the changed rule to the README. */
  readme: readonly ReadmeChange[];
}

/**
 * How a dialect differs from Raft. `laws[0]` checks the changed rule, and its title is the first sentence of the rule's
 * text.
 */
interface DialectChange extends Partial<Pick<Dialect, "without" | "differences" | "voting" | "topics">> {
  name: string;
  laws: readonly [Law, ...Law[]];
  /** The rest of the rule's description for students. */
  explanation: string;
  /** The README's bullet after which the rule is inserted. */
  after: Pick<ReadmeChange, "file" | "find">;
  readme?: readonly ReadmeChange[];
}

export function dialect({ laws, explanation, after, readme = [], without = [], ...overrides }: DialectChange): Dialect {
  const [{ name: changed, title }] = laws;
  const textWithRule = `${after.find}\n- **${title}.** Your course requires this, but the paper doesn't. ${explanation}`;
  return {
    ...raft,
    ...overrides,
    changed,
    rule: `${title}. ${explanation}`,
    readme: [{ ...after, replace: textWithRule }, ...readme],
    laws: [...raft.laws.filter(({ name }) => !laws.some((law) => law.name === name)), ...laws],
    without,
  };
}
