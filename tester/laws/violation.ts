/** A law broken, or a demand not met: its one shape, for checks, reports and files, and from a child to its parent. */
import * as z from "zod";
import { count, list, text, texts } from "../engine/trace/bounded";

const NAME_MAX = 200;
const SERVERS_MAX = 100;
const LINES_MAX = 100;

export const violationSchema = z.object({
  /** The law's file name in checks/, or `submission` for an error of the submission's own, `budget` for an overrun. */
  law: text(NAME_MAX),
  /** The law in words: `At most one leader per term`. */
  title: text(NAME_MAX),
  /** Where it stands: `Raft §5.2`; `""` where the paper doesn't say it (the interface, a budget). */
  source: text(NAME_MAX),
  /** The event at which it was found: number and virtual instant. */
  n: count,
  atUs: count,
  servers: list(count, SERVERS_MAX),
  /** One sentence: who did what. */
  what: text(),
  /** `""` where there is nothing to compare. */
  expected: text(),
  got: text(),
  /** What the sentence rests on, a line each, where a law has more to show: the operations of a history. */
  evidence: texts.optional(),
  /** For each of those lines, the number of its event. */
  evidenceAt: list(count, LINES_MAX).optional(),
  /** One likely cause, without the word "Often:"; `""` for none. */
  often: text(),
  /** The student's own frames, for a throw. */
  frames: texts,
  /** For an unwritten stub, which makes the outcome "not started". */
  todo: z.object({ lab: text(), what: text() }).optional(),
});

/** Plain data: what a check finds in a trace. */
export type Violation = z.infer<typeof violationSchema>;

/** What a law says of an event. */
export interface Breach extends Violation {
  /** Why nobody can say whether the law is broken, in one sentence: the outcome is "unknown" then. */
  unknown?: string;
}
