/** The ways to make a list of steps smaller, and the measure of its size. */
import { sumBy } from "../../base/sum";
import type { NodeId } from "../../engine/trace/event";
import { isDelivery, keepSteps, type Step, type StepList } from "../../engine/trace/steps";

/** Proposes smaller lists. Each is built only if it is tried. */
export type Reduction = (list: StepList) => (() => StepList)[];

/** A cluster keeps at least this many servers, so that a majority can leave one out. */
const SERVERS_MIN = 3;

const WEIGHTS: Readonly<Partial<Record<Step["kind"], number>>> = { stall: 10, duplicate: 4, wait: 2, start: 2 };

/** Returns how hard a list is to read. Messages count most, and sizes only break ties. */
export function weightOf({ servers, snapshotBytes, steps }: StepList): number {
  const sizes = snapshotBytes + sumBy(steps, sizeOf);
  return 2 * servers + sumBy(steps, (step) => WEIGHTS[step.kind] ?? (isDelivery(step) ? 3 : 1)) - 1 / (2 + sizes);
}

function sizeOf(step: Step): number {
  if (step.kind === "commands") return step.count + step.bytes;
  if (step.kind === "ask") return JSON.stringify(step.args).length;
  if (step.kind === "wait") return step.us / 1_000;
  return step.kind === "check" ? step.apart.length + 1 / (1 + step.nodes.length) : 0;
}

function range(length: number): number[] {
  return Array.from({ length }, (_, i) => i);
}

/** The final check always stays. */
function without(list: StepList, isOut: (step: Step, at: number) => boolean): StepList {
  return { ...list, steps: keepSteps(list.steps, (step, at) => step.kind === "check" || !isOut(step, at)) };
}

function withoutNodes(list: StepList, nodes: readonly (NodeId | undefined)[]): StepList {
  return without(
    list,
    (step) => ("node" in step && nodes.includes(step.node)) || ("peer" in step && nodes.includes(step.peer)),
  );
}

/** Leaves out all steps of one server or clerk. */
export const idleNode: Reduction = (list) => {
  const nodes = new Set(list.steps.flatMap((step) => ("node" in step ? step.node : [])));
  return [...nodes].map((node) => () => withoutNodes(list, [node]));
};

/** Takes two servers out of the cluster, or one. */
export function smallerCluster(isAllowed: (servers: number) => boolean): Reduction {
  return (list) => {
    const all = range(list.servers).reverse();
    const pairs = all.flatMap((id) => range(id).map((other) => [id, other]));
    return [...pairs, ...all.map((id) => [id])]
      .filter(({ length }) => list.servers - length >= SERVERS_MIN && isAllowed(list.servers - length))
      .map((gone) => () => withoutServers(list, gone));
  };
}

function withoutServers(list: StepList, gone: readonly NodeId[]): StepList {
  const idOf = (node: NodeId): NodeId => node - gone.filter((id) => id < node).length;
  const idsOf = (nodes: readonly NodeId[]): NodeId[] => nodes.filter((id) => !gone.includes(id)).map(idOf);
  const steps = withoutNodes(list, gone).steps.map((step): Step => {
    if (step.kind === "wait") return { ...step, nodes: idsOf(step.nodes) };
    if (step.kind === "check") return { ...step, nodes: idsOf(step.nodes), apart: idsOf(step.apart) };
    if ("peer" in step && step.peer !== undefined) return { ...step, node: idOf(step.node), peer: idOf(step.peer) };
    return { ...step, node: idOf(step.node) };
  });
  return { ...list, servers: list.servers - gone.length, steps };
}

/** Leaves out all steps of one kind. */
export const wholeKind: Reduction = (list) =>
  [...new Set(list.steps.map(({ kind }) => kind))].map((kind) => () => without(list, (step) => step.kind === kind));

/** Leaves out `length` steps in a row, starting at the end and moving by `stride`. */
export function stretch(length: number, stride = length): Reduction {
  return (list) =>
    range(Math.ceil(list.steps.length / stride)).map((i) => {
      const end = list.steps.length - i * stride;
      return () => without(list, (_, at) => at >= end - length && at < end);
    });
}

/** Leaves out one step, and the messages that follow from it. */
export const exchange: Reduction = (list) =>
  range(list.steps.length)
    .reverse()
    .map((first) => () => {
      const gone = new Set([first]);
      for (const [at, step] of list.steps.entries()) if ("step" in step && gone.has(step.step - 1)) gone.add(at);
      return without(list, (_, at) => gone.has(at));
    });

/** Leaves out any two steps. */
export const pair: Reduction = (list) =>
  range(list.steps.length).flatMap((one) =>
    range(one).map((other) => () => without(list, (_, at) => at === one || at === other)),
  );

function withStep(list: StepList, at: number, step: Step): StepList {
  return { ...list, steps: list.steps.map((each, i) => (i === at ? step : each)) };
}

/** Moves a server's commands to its earlier ones, so that one message can carry them all. */
export const joinedCommands: Reduction = (list) =>
  list.steps.flatMap((step, at) => {
    if (step.kind !== "commands") return [];
    const first = list.steps.findLastIndex((each, i) => i < at && each.kind === "commands" && each.node === step.node);
    const earlier = list.steps[first];
    if (earlier?.kind !== "commands") return [];
    return () => {
      const joined = withStep(list, first, { ...earlier, count: earlier.count + step.count });
      const steps = joined.steps.map((each) =>
        "nth" in each && "step" in each && each.step === first + 1 ? { ...each, nth: each.nth + step.count } : each,
      );
      return without({ ...list, steps }, (_, i) => i === at);
    };
  });

/** Replaces one step with a simpler one. */
export const simplerStep: Reduction = (list) => [
  () => ({ ...list, snapshotBytes: 0 }),
  ...list.steps.flatMap((step, at) => simplerThan(step, list).map((each) => () => withStep(list, at, each))),
];

function simplerThan(step: Step, { servers }: StepList): Step[] {
  switch (step.kind) {
    case "commands":
      return [
        ...below(step.bytes).map((bytes) => ({ ...step, bytes })),
        ...[...below(step.count), step.count - 1].map((count) => ({ ...step, count: Math.max(1, count) })),
      ];
    case "start":
      return [{ kind: "commands", node: step.node, count: 1, bytes: 0 }];
    case "duplicate":
      return [{ ...step, kind: "request" }];
    case "ask":
      return [{ ...step, args: step.args.map((arg) => (typeof arg === "string" ? arg.replace(/\.{4,}/, "") : arg)) }];
    case "check":
      return [
        { ...step, nodes: range(servers), apart: [] },
        { ...step, apart: [] },
      ];
    default:
      return [];
  }
}

function below(size: number): number[] {
  return [0, 1 / 2, 7 / 8].map((share) => Math.floor(size * share));
}

/** Adds up waits that follow each other. */
export const joinedWaits: Reduction = (list) => [
  () => {
    const steps = [...list.steps];
    const gone = new Set<number>();
    for (const [at, step] of steps.entries()) {
      const next = steps[at + 1];
      if (step.kind !== "wait" || next?.kind !== "wait" || step.nodes.join() !== next.nodes.join()) continue;
      steps[at + 1] = { ...next, us: step.us + next.us };
      gone.add(at);
    }
    return without({ ...list, steps }, (_, at) => gone.has(at));
  },
];
