/**
 * Plans an audit: an extra run that replays a passing run up to some event, and injects faults from there. It is a
 * power cut (all servers crash), an isolation of a bare majority, or a continuation, which plays stories.
 */
import { endOfEvent } from "../../base/platform/end-of-event";
import type { Scenario } from "../../course/scenario";
import { buildCrashEvents, buildDurableState } from "../../engine/cluster/durable-state";
import { isAudit, type AnyAudit } from "../../engine/trace/edit";
import { Edits } from "../../engine/trace/edits";
import type { Stage } from "../../run/plan";
import { withHeavyLoad, withLongOutages, type Kind } from "../kind";
import { storyNamed } from "./stories/library";
import { playAudit } from "./takeover";

export const planAudit: Kind = (plan, options) => {
  const { scenario, edited, refusal } = plan;
  if (!edited.all.some(isAudit)) return plan;
  const powerCut = edited.last("powerCut");
  const isHeavy = edited.last("continuation")?.names.some((name) => storyNamed(name).family === "heavy loads");
  return {
    ...withLongOutages(isHeavy ? withHeavyLoad(plan, options) : plan, (stage) => stage.takenOverAtUs !== undefined),
    // A token may ask for an audit in any lab part, but stories and their majorities assume that all servers vote.
    refusal: refusal ?? (scenario.changesVoters && "A lab part whose voters change has no extra runs of this kind."),
    script(stage) {
      // The simulation stops once the server that is running at the power cut finishes its event.
      if (powerCut !== undefined) stage.atEvent(powerCut.n, () => stage.cluster.sim.stop());
      // These audits replace the rest of the scenario while the servers keep running. A power cut may follow them.
      const audit = edited.last("isolation", "continuation");
      return stage.drive(
        audit ? (context) => Promise.race([scenario.body(context), takeOver(stage, scenario, audit)]) : scenario.body,
      );
    },
  };
};

/** Waits for the audit's starting event, then plays the audit instead of the rest of the scenario. */
function takeOver(stage: Stage, scenario: Scenario, audit: AnyAudit): Promise<void> {
  const { cluster } = stage;
  const sent = { to: cluster.servers, part: "request" } as const;
  // A story may redeliver old requests, so collect those that the scenario sends before the audit starts.
  const before = audit.kind === "continuation" ? cluster.capture(sent).seen : [];
  return new Promise((resolve) => {
    const begin = (): void | Promise<void> => {
      // Nothing can be required of a killed server, so the scenario goes on without the audit.
      if (cluster.servers.some((id) => cluster.server(id).killed)) return;
      cluster.abandonScenario();
      stage.takenOverAtUs = cluster.nowUs;
      // Abandoning the scenario closed the earlier capture, so start a new one.
      const since = cluster.capture(sent).seen;
      resolve(playAudit(cluster, scenario, audit, () => [...before, ...since]));
      return endOfEvent();
    };
    stage.atEvent(audit.n, () => cluster.sim.after(0, begin));
  });
}

/** Plans the second half of a power cut. New servers boot from the saves that the first half has recorded. */
export const planRestart: Kind = (plan, { beforePowerCut: events }) => {
  if (events === undefined) return plan;
  const { scenario, edited, setting } = plan;
  const audit = edited.last("powerCut")!;
  // An audit can't continue past the end of a run or a `kill`.
  const end = events.findIndex(({ kind, n }) => n > audit.n || kind === "end" || kind === "kill");
  const kept = end < 0 ? events : events.slice(0, end);
  return {
    ...plan,
    past: kept.slice(1),
    // Edits refer to messages, effects and timers by number, so they apply only to the first half.
    setting: { ...setting, edits: new Edits(), durable: buildDurableState(kept, scenario.servers) },
    async script(stage) {
      stage.takenOverAtUs = stage.cluster.nowUs;
      for (const crash of buildCrashEvents(events, kept.length - 1, scenario.servers)) stage.record(crash);
      if (!stage.isOver) await stage.drive(() => playAudit(stage.cluster, scenario, audit));
    },
  };
};

/**
 * An audit or a list of steps may stall a thread. A program may wait busily for that thread, and one that polls may run
 * out of events.
 */
export const planStalls: Kind = (plan) => ({
  ...plan,
  excuses: [
    ...plan.excuses,
    (runaway, { cluster: { stalls } }) =>
      stalls!.servers.length > 0 || (stalls!.isOn && runaway.kind === "overrun" && runaway.budget === "events"),
  ],
});
