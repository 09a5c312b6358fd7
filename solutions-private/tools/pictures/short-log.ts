/** The picture of a Raft state that grows with each entry, and shrinks with each snapshot. */
import type { EventOf, TraceEvent } from "../../../tester/engine/trace/event";
import { findRun, SCENES } from "./scenes";
import { Svg } from "./svg";

const LIMIT = SCENES.sizes.maxRaftState;
const LEFT = 84;
const RIGHT = 770;
const TOP = 40;
const HEIGHT = 190;

/** What one server saves, if it takes several snapshots. */
function shown(events: readonly TraceEvent[]): EventOf<"save">[] | undefined {
  const saves = events.filter((event): event is EventOf<"save"> => event.kind === "save" && event.server === 0);
  return saves.filter(({ snapshot }) => snapshot !== undefined).length >= 3 ? saves : undefined;
}

export async function shortLog(): Promise<string> {
  const saves = await findRun("sizes", shown);
  const svg = new Svg(
    800,
    "The size of the saved Raft state",
    "Time runs to the right, and bytes run upwards. The saved Raft state of one server grows with each entry. Whenever it comes close to maxRaftState, the service makes a snapshot, and the Raft state is small again.",
  );
  const [fromUs, toUs] = [saves[0].atUs, saves.at(-1)!.atUs];
  const most = Math.max(LIMIT, ...saves.map(({ sizeBytes }) => sizeBytes)) * 1.1;
  const x = (us: number): number => LEFT + ((RIGHT - LEFT) * (us - fromUs)) / (toUs - fromUs);
  const y = (bytes: number): number => TOP + HEIGHT * (1 - bytes / most);
  svg.text({ x: 24, y: 22 }, "Bytes of the saved Raft state", "strong");
  svg.line({ x: LEFT, y: y(0) }, { x: RIGHT, y: y(0) }, "axis");
  svg.line({ x: LEFT, y: y(LIMIT) }, { x: RIGHT, y: y(LIMIT) }, "cut");
  for (const bytes of [0, LIMIT / 2, LIMIT]) svg.text({ x: LEFT - 8, y: y(bytes) + 4 }, `${bytes}`, "end small soft");
  for (const [i, { atUs, sizeBytes, snapshot }] of saves.entries()) {
    if (i === 0) continue;
    const before = saves[i - 1];
    svg.line({ x: x(before.atUs), y: y(before.sizeBytes) }, { x: x(atUs), y: y(before.sizeBytes) }, "ink");
    svg.line({ x: x(atUs), y: y(before.sizeBytes) }, { x: x(atUs), y: y(sizeBytes) }, "ink");
    if (snapshot !== undefined) svg.dot({ x: x(atUs), y: y(sizeBytes) }, "mark");
  }
  svg.text({ x: RIGHT, y: y(LIMIT) - 7 }, "maxRaftState", "end small halo");
  svg.dot({ x: LEFT + 6, y: y(0) + 24 }, "mark");
  svg.text({ x: LEFT + 18, y: y(0) + 28 }, "a snapshot: the entries that it covers are gone", "small soft");
  svg.text({ x: RIGHT, y: y(0) + 28 }, `${Math.round((toUs - fromUs) / 1_000)} ms`, "end small soft");
  return svg.toString(y(0) + 42);
}
