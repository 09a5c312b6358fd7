/** `npm run tools -- claims`: holds the diagnosis of each buggy Raft in the bank against its servers' own fields. */
import { explainAtOnce, mayBeOverruled, type ExplainedResult } from "../../../tester/explain/explain";
import { traceOf } from "../../../tester/explain/parsed-trace";
import { SpareChildren } from "../../../tester/run/child/spare-children";
import { EXIT } from "../../../tester/run/outcome";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { say } from "../commands";
import { subjectOf } from "../mutate/bank-programs";
import { Trial } from "../mutate/trial";
import { claimsIn } from "./claims";
import { inspectedFailure, raftMutants } from "./failures";
import { TrueFields } from "./true-fields";

export function fieldsOf({ shown, trace, states = [] }: ExplainedResult): TrueFields {
  return new TrueFields(traceOf(shown!, trace!).events, states);
}

/** A mistake that a screen names before the replay has ended is a false claim too, if the replay then denies it. */
export function checkedClaims(failure: ExplainedResult): ReturnType<typeof claimsIn> {
  const diagnosis = failure.runReport!.diagnosis!;
  const early = explainAtOnce({ ...failure, states: undefined, canInspect: true }).runReport!;
  const named = mayBeOverruled(early) ? [] : [early.diagnosis!.broken[0].what];
  const overruled = named.filter((text) => !diagnosis.broken.some(({ what }) => what === text));
  return [...claimsIn(diagnosis, fieldsOf(failure)), ...overruled.map((text) => ({ text, holds: false }))];
}

export async function checkClaims(): Promise<number> {
  const children = new SpareChildren(UNCONFINED);
  const { signal } = new AbortController();
  let confirmed = 0;
  let denied = 0;
  for (const mutant of raftMutants) {
    const failure = await inspectedFailure(mutant, new Trial(subjectOf(mutant), children, signal));
    const claims = failure === undefined ? [] : checkedClaims(failure);
    const wrong = claims.filter(({ holds }) => holds === false).map(({ text }) => `  False: ${text}`);
    const right = claims.filter(({ holds }) => holds);
    confirmed += right.length;
    denied += wrong.length;
    say(`${mutant.name}: ${right.length} confirmed`, ...wrong);
  }
  children.close();
  say(`Programs: ${raftMutants.length}. Confirmed claims: ${confirmed}. False claims: ${denied}.`);
  // Few confirmed claims mean that the sentences are no longer recognized.
  return denied > 0 || confirmed < raftMutants.length / 2 ? EXIT.fail : EXIT.pass;
}
