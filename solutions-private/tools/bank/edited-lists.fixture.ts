/** Makes random lists of steps from the runs of a program, and edits lists at random. */
import type { Stream } from "../../../tester/engine/sim/random";
import type { EventOf, TraceEvent } from "../../../tester/engine/trace/event";
import { FINAL_DEMANDS, filterSteps, type Step, type StepList } from "../../../tester/engine/trace/steps";
import { recordSteps } from "../../../tester/extra-runs/search/shrink/recorder";

const STEPS_MAX = 300;

export function listOfRun(events: readonly TraceEvent[], rng: Stream): StepList {
  const { steps } = recordSteps(events, rng.pick(["effects", "effects", "effects", "clock"]));
  return { servers: (events[0] as EventOf<"run">).servers, snapshotBytes: 0, steps: steps.slice(0, STEPS_MAX) };
}

function someServers({ servers }: StepList, rng: Stream, least: number): number[] {
  return rng.sample([...Array(servers).keys()], rng.int(least, servers));
}

function anyFault(list: StepList, rng: Stream): Step[] {
  const node = rng.int(0, list.servers - 1);
  const restart = { kind: "restart", node } as const;
  return rng.pick<Step[]>([
    [{ kind: "crash", node }, restart],
    [{ kind: "crashWithin", node, effects: rng.int(0, 3) }],
    [restart],
    [{ kind: "commands", node, count: rng.pick([1, 2, 30]), bytes: 0 }],
    [{ kind: "snapshot", node, behind: rng.int(0, 3) }],
    [{ kind: "slow", node }],
    [{ kind: "hasty", node }],
    [{ kind: "timer", node, isLeader: false, withinMs: 1_000, until: "state" }],
    [{ kind: "wait", us: rng.pick([3_000, 200_000, 1_500_000]), nodes: someServers(list, rng, 0) }],
    [{ kind: "wait", us: 8_000_000, nodes: [] }],
  ]);
}

function inserted(steps: readonly Step[], at: number, more: readonly Step[]): Step[] {
  const shift = (number: number): number => (number > at ? number + more.length : number);
  const rest = steps.slice(at).map((step) => {
    if (step.kind === "ask") return { ...step, after: step.after.map(shift) };
    return "step" in step ? { ...step, step: shift(step.step) } : step;
  });
  return [...steps.slice(0, at), ...more, ...rest];
}

function editedOnce(list: StepList, rng: Stream): Step[] {
  const { steps } = list;
  if (steps.length === 0) return anyFault(list, rng);
  const at = rng.int(0, steps.length - 1);
  const later = rng.int(at + 1, steps.length);
  const step = steps[at];
  const edits = [
    () => filterSteps(steps, (_, i) => i !== at),
    () => filterSteps(steps, (_, i) => i < at || i >= later),
    () => filterSteps(inserted(steps, later, [step]), (_, i) => i !== at),
    () => inserted(steps, later, [step.kind === "request" ? { ...step, kind: "duplicate" } : step]),
    () => inserted(steps, at, step.kind === "reply" ? [{ ...step, kind: "noreply" }] : []),
    () => inserted(steps, at, anyFault(list, rng)),
    () => inserted(steps, later, anyFault(list, rng)),
  ];
  return rng.pick(edits)();
}

/** Removes, delays, repeats and adds a few steps, and ends the list with a random check. */
export function editedList(original: StepList, rng: Stream): StepList {
  let list = { ...original, steps: filterSteps(original.steps, ({ kind }) => kind !== "check") };
  for (let left = rng.int(1, 4); left > 0; left--) list = { ...list, steps: editedOnce(list, rng) };
  const demand = rng.pick([...FINAL_DEMANDS, "progress", "progress", "new-work"] as const);
  const nodes = someServers(list, rng, rng.pick([(list.servers >> 1) + 1, list.servers - 1]));
  return { ...list, steps: [...list.steps, { kind: "check", demand, nodes, apart: someServers(list, rng, 0) }] };
}
