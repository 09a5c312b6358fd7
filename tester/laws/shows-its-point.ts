import type { Quorum } from "../engine/trace/majority";
import type { Law } from "./law";
import { BEHAVIORS, type Behavior, type BehaviorCheck } from "./behaviors";

/** Returns {@link showsItsPoint} for a protocol that describes or detects some behaviors differently. */
export function showsBehaviors(behaviors: Readonly<Record<Behavior, BehaviorCheck>>): Law {
  return { ...showsItsPoint, fold: createFold(behaviors) };
}

/**
 * Checks that a run shows the behavior that its test exercises, such as an election, as listed in the run's first
 * event. Without this law, a program that does nothing could pass, since it violates no safety law. A run with edits
 * (changes such as a skipped fault) isn't checked, because the edits may have removed the behavior. If the scenario
 * ended early, the verdict is unknown.
 */
export const showsItsPoint: Law = {
  name: "shows-its-point",
  title: "The tested behavior must occur",
  source: "",
  isSafety: false,
  kind: "other",
  watches: ["boot", "state", "start", "started", "apply", "save", "invoke", "ok", "step", "end"],
  fold: createFold(BEHAVIORS),
};

function createFold(behaviors: Readonly<Record<Behavior, BehaviorCheck>>): Law["fold"] {
  return (run, _before, voters) => {
    const majority: Quorum = { isMadeBy: (members) => voters.committed.isMadeBy(members) };
    const shows = run.shows ?? [];
    const hasReplicas = run.facts.groups?.some(({ isPlain }) => isPlain === undefined) ?? true;
    // A replicated service must order its writes through the log, so the run must also show agreement.
    const needsAgreement = run.role !== "raft" && shows.length > 0 && hasReplicas;
    // An empty string means that the run has no edits.
    const required = run.edits === "" ? [...shows, ...(needsAgreement ? ["agreement"] : [])] : [];
    const pendingCheckers = new Map(
      required.map((behavior) => [behavior as Behavior, behaviors[behavior as Behavior].fold(majority)]),
    );
    let earlyEnd: string | undefined;
    return (event) => {
      if (event.kind === "step" && event.endsEarly) earlyEnd = event.text;
      for (const [behavior, shows] of pendingCheckers) if (shows(event)) pendingCheckers.delete(behavior);
      if (event.kind !== "end" || pendingCheckers.size === 0) return undefined;
      const [missing] = pendingCheckers.keys();
      const { source, what, expected } = behaviors[missing];
      const doubt = earlyEnd === undefined ? {} : { unknown: `${what} That may be because ${earlyEnd}` };
      return { servers: [], source, what, expected, got: "none", point: missing, ...doubt };
    };
  };
}
