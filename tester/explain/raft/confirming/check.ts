/**
 * Decides whether a program's own behavior confirms the way we read one of its fields. Students choose their own
 * formats for messages and saved state, so the diagnosis has to infer them, and may be wrong: a field that looks like
 * `lastLogIndex` may hold the log's length.
 */

/** One comparison of a value that we read with what the run shows by other means. */
export interface Check {
  /** A program may encode a field differently in each context, such as an empty log or the first of two saves. */
  context: string;
  /**
   * A value that differs is "acted-on" if the program itself then uses it as we read it. It is "recovered" if the
   * program still has the right value, because a restart continues from that value or another field holds it.
   */
  result: "fits" | "differs" | "acted-on" | "recovered";
}

export function check(context: string, isFit: boolean): Check {
  return { context, result: isFit ? "fits" : "differs" };
}

/**
 * Whether the checks confirm our reading. A difference is a student's mistake only if it is an exception to what the
 * program normally does, or if it misleads the program itself. Any other difference may be a convention. So in every
 * context, most checks must fit, or the program must act on a wrong value. A single recovery shows that we misread
 * the field.
 */
export function isConfirmed(checks: readonly Check[]): boolean {
  return [...Map.groupBy(checks, ({ context }) => context).values()].every((inContext) => {
    const count = (expected: Check["result"]) => inContext.filter(({ result }) => result === expected).length;
    return count("recovered") === 0 && (count("acted-on") > 0 || count("fits") > count("differs"));
  });
}
