/**
 * Plans a run that continues past its violation, to see whether that does any harm (harm.ts). It fails only on a wrong
 * result or a missed deadline, and its deadlines are extended.
 */
import { RUN_BUDGETS } from "../engine/cluster/budget";
import { isTimerEvent } from "../engine/trace/timers";
import { checksOfKind } from "../laws/check-kinds";
import { lawsOf, protocolOf } from "../protocols/protocols";
import { OVERTIME_EVENTS_MAX } from "../run/limits";
import { withExcuse, type Kind } from "./kind";

export const planOvertime: Kind = (plan, { continuesFromUs }, { protocol }) => {
  if (continuesFromUs === undefined) return plan;
  let events = 0;
  return withExcuse(
    {
      ...plan,
      setting: { ...plan.setting, correctsTerms: true },
      overtimeFromUs: continuesFromUs,
      skippedChecks: checksOfKind("other", lawsOf(protocolOf(protocol), plan.scenario.laws)),
      mayThrow: true,
      end(data, stage) {
        if (events >= OVERTIME_EVENTS_MAX && data.kind !== "end") return "cut short";
        // A timer's events count less: they take little memory, and a correct program that polls has many.
        if (stage.cluster.nowUs >= continuesFromUs) events += isTimerEvent(data) ? 0.25 : 1;
        return plan.end?.(data, stage);
      },
    },
    // These budgets bound the run's cost. It ignores the others.
    (runaway) => runaway.kind === "overrun" && [...RUN_BUDGETS, "effects"].includes(runaway.budget),
  );
};
