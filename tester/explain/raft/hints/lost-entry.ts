/** A committed entry that another has replaced: on how many disks it was when it was applied first (Raft §5.3, §5.6). */
import type { Violation } from "../../../laws/violation";
import type { EventOf, NodeId } from "../../../engine/trace/event";
import type { Finding, Findings } from "../findings";
import type { Saved } from "../saved-state";
import type { World } from "../world";

type Apply = EventOf<"apply">;

/** Too few disks had it, and a server that lacked it crashed: whoever counted on it counted what was only in memory. */
export function lostEntry(world: World, findings: Findings, { law, n }: Violation): Finding[] {
  const last = world.events[n];
  if (law !== "same-command-same-index" || last?.kind !== "apply" || world.saves.unread > 0) return [];
  const { index } = last;
  const first = world.events.find((event): event is Apply => {
    return event.kind === "apply" && event.index === index && event.command !== last.command;
  });
  if (first === undefined || first.n >= n) return [];
  const disks = disksAt(world, first.n);
  // A program that saves nothing yet has its logs in memory alone, and a snapshot may cover the entry.
  if (disks.size < world.servers || [...disks.values()].some(({ base }) => base >= index)) return [];
  const holders = [...disks].filter(([, disk]) => has(disk, first)).map(([server]) => server);
  if (holders.length >= world.majority || (holders.length === 0 && world.servers === 1)) return [];
  const crashed = world.events
    .slice(first.n, n)
    .find((event) => event.kind === "crash" && !holders.includes(event.server));
  if (crashed?.kind !== "crash" || !mayHaveInMemory(world, crashed.server, first)) return [];
  const [name, lost] = [findings.name(first.server), findings.name(crashed.server)];
  const what = `${name} applies index ${index} when it is on the disk of ${holders.length} of ${world.servers} servers, and ${lost}, which has it in memory at most, crashes`;
  return [
    {
      rule: "saved-before-answered",
      n: first.n,
      atUs: first.atUs,
      servers: [first.server, crashed.server],
      what,
      isHint: true,
    },
  ];
}

function disksAt(world: World, until: number): ReadonlyMap<NodeId, Saved> {
  const disks = new Map<NodeId, Saved>();
  for (const event of world.events.slice(0, until)) {
    const saved = event.kind === "save" ? world.read(event.state) : undefined;
    if (event.kind === "save" && saved !== undefined) disks.set(event.server, saved);
  }
  return disks;
}

function has({ base, entries }: Saved, { index, command }: Apply): boolean {
  return entries[index - base - 1]?.command === command;
}

function mayHaveInMemory(world: World, server: NodeId, apply: Apply): boolean {
  return wasSent(world, server, apply) && !hadSaved(world, server, apply);
}

/** Then the server has cut the entry off again, which is another mistake. */
function hadSaved(world: World, server: NodeId, apply: Apply): boolean {
  return world.events.slice(0, apply.n).some((event) => {
    const saved = event.kind === "save" && event.server === server ? world.read(event.state) : undefined;
    return saved !== undefined && has(saved, apply);
  });
}

/** Whether the entry was under way to a server, or its own: somebody may have counted its copy. */
function wasSent(world: World, server: NodeId, { n, command }: Apply): boolean {
  return world.events.slice(0, n).some((event) => {
    if (event.kind === "start") return event.server === server && event.command === command;
    return event.kind === "send" && event.to === server && event.args.includes(command);
  });
}
