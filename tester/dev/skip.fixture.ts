/** The only way to skip a test: this machine lacks something, and the title says what. */
/* oxlint-disable no-restricted-properties */

/** Returns `test`, or else a `test.skip` that adds the reason to each title. */
export function testIf(canRun: boolean, reason: string): jest.It {
  return canRun ? test : withReason(test.skip, reason);
}

/** Like {@link testIf}, for `describe`. */
export function describeIf(canRun: boolean, reason: string): jest.Describe {
  return canRun ? describe : withReason(describe.skip, reason);
}

type Declare = (title: string, ...rest: unknown[]) => void;

function withReason<Skip extends jest.It | jest.Describe>(skip: Skip, reason: string): Skip {
  const titled =
    (declare: Declare): Declare =>
    (title, ...rest) =>
      declare(`${title} (skipped: ${reason})`, ...rest);
  const each = (table: readonly unknown[]): Declare => titled(skip.each(table) as Declare);
  return Object.assign(titled(skip as Declare), { each }) as unknown as Skip;
}
