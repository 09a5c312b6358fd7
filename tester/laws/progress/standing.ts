/** Where each server and the network stand, and what work the cluster has been given, as far as the trace shows. */
import type { HealthyGroup } from "../../engine/cluster/progress";
import { Links } from "../../engine/net/links";
import type { NetworkProfile } from "../../engine/net/profile";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { qualityOf, type LinkQuality } from "./link-quality";

export class ServerStanding {
  isUp = false;
  isRunning = false;
  term = 0;
  isLeader = false;
  /** The highest index applied since the last boot, as an entry or in a snapshot. */
  applied = 0;
  /** The index of the entry that it applied last, or 0 if a boot or a snapshot came later. */
  lastEntry = 0;
  /** The highest index applied before the last crash. */
  appliedBefore = 0;
  /** The highest index that the snapshot from which it booted may cover. A trace doesn't say which one it does. */
  mayHaveRestored = 0;
  /** Whether it has lost its memory in a crash, and hasn't applied all its entries again. */
  isRecovering = false;
  /** How often it has saved as a leader since it last applied an entry. Each save may have added an entry. */
  uncommitted = 0;
  /** The last index of the latest snapshot that it was given or has installed since the last boot. */
  snapshotIndex = 0;
  savedState = "";
  hasSnapshot = false;

  constructor(readonly id: NodeId) {}

  mayHaveApplied(index: number): boolean {
    return this.applied >= index || this.mayHaveRestored >= index;
  }
}

/** A command that a leader has accepted. */
export interface Accepted extends Pick<EventOf<"started">, "server" | "index" | "term" | "atUs"> {
  command: string;
}

export class Standing {
  readonly servers: readonly ServerStanding[];
  readonly links = new Links();
  quality: LinkQuality;
  readonly accepted: Accepted[] = [];
  readonly invoked: EventOf<"invoke">[] = [];
  /** Each clerk's operation that hasn't returned. */
  readonly openOperations = new Map<NodeId, EventOf<"invoke">>();
  /** The latest start of an operation that has returned. */
  answeredFromUs = -1;
  highestApplied = 0;
  largestSnapshotBytes = 0;
  /** The time of the latest command, operation, applied entry or snapshot. */
  busyAtUs = 0;
  /** The command of each server's latest call of `start`. */
  private readonly offered: string[] = [];

  constructor(
    servers: number,
    network: NetworkProfile,
    private readonly restoredIndexOf = (_: NodeId): number => 0,
  ) {
    this.quality = qualityOf(network);
    this.servers = Array.from({ length: servers }, (_, id) => new ServerStanding(id));
  }

  /** Returns how many entries of a group's log one of its members may lack. A service's can only be estimated. */
  countOutstanding({ servers, members }: HealthyGroup): number {
    const most = (field: "applied" | "appliedBefore" | "uncommitted"): number =>
      Math.max(...servers.map((id) => this.servers[id][field]));
    const committed = Math.max(most("applied"), most("appliedBefore"));
    const { length } = this.accepted;
    return (
      (length > 0 ? Math.max(length, committed) : committed + most("uncommitted")) -
      Math.min(...members.map((id) => this.reached(id)))
    );
  }

  /** Returns the highest index that a server is known to have, as an entry or in a snapshot. */
  reached(id: NodeId): number {
    return Math.max(this.servers[id].applied, this.restoredIndexOf(id));
  }

  /** Returns the server that leads the highest term. */
  leaderAmong(servers: readonly NodeId[]): ServerStanding | undefined {
    let leader: ServerStanding | undefined;
    for (const id of servers)
      if (this.servers[id].isLeader && this.servers[id].term > (leader?.term ?? -1)) leader = this.servers[id];
    return leader;
  }

  leastApplied(servers: readonly NodeId[]): number {
    return Math.min(...servers.map((id) => this.servers[id].applied));
  }

  see(event: TraceEvent): void {
    if (event.kind === "fault") {
      this.links.apply(event);
      if (event.verb === "network" && event.network !== undefined) this.quality = qualityOf(event.network);
    }
    if (!("server" in event)) return;
    if (event.server < this.servers.length) this.seeServer(event, this.servers[event.server]);
    else this.seeClerk(event);
  }

  private seeServer(event: TraceEvent, server: ServerStanding): void {
    switch (event.kind) {
      case "boot":
        if (server.hasSnapshot) server.mayHaveRestored = this.highestApplied;
        server.isUp = server.isRunning = true;
        return;
      case "pause":
      case "resume":
        server.isRunning = event.kind === "resume";
        return;
      case "crash":
        return this.crash(server);
      case "state":
        server.term = event.term;
        server.isLeader = event.isLeader;
        return;
      case "save":
        server.savedState = event.state;
        server.hasSnapshot ||= event.snapshotBytes !== undefined;
        this.largestSnapshotBytes = Math.max(this.largestSnapshotBytes, event.snapshotBytes ?? 0);
        if (server.isLeader) server.uncommitted++;
        return;
      default:
        return this.seeWork(event, server);
    }
  }

  private seeWork(event: TraceEvent, server: ServerStanding): void {
    const { kind, atUs } = event;
    if (kind === "start") this.offered[server.id] = event.command;
    else if (kind === "started" && event.isLeader) {
      const { index, term } = event;
      this.accepted.push({ server: server.id, index, term, atUs, command: this.offered[server.id] });
      this.busyAtUs = atUs;
    } else if (kind === "apply" || kind === "applySnapshot") {
      server.applied = event.index;
      server.lastEntry = kind === "apply" ? event.index : 0;
      server.uncommitted = 0;
      server.isRecovering &&= server.lastEntry === 0 || server.applied < server.appliedBefore;
      this.highestApplied = Math.max(this.highestApplied, event.index);
      this.busyAtUs = atUs;
    }
    if (kind === "snapshot" || kind === "applySnapshot") {
      server.snapshotIndex = Math.max(server.snapshotIndex, event.index);
      this.busyAtUs = atUs;
    }
  }

  /** Only the disk outlasts a crash. */
  private crash(server: ServerStanding): void {
    const { id, savedState, hasSnapshot, uncommitted } = server;
    const appliedBefore = Math.max(server.appliedBefore, server.applied);
    const kept = { savedState, hasSnapshot, uncommitted, appliedBefore, isRecovering: true };
    Object.assign(server, new ServerStanding(id), kept);
  }

  private seeClerk(event: TraceEvent): void {
    if (event.kind === "invoke") {
      this.invoked.push(event);
      this.openOperations.set(event.server, event);
    } else if (event.kind === "ok") {
      this.answeredFromUs = Math.max(this.answeredFromUs, this.openOperations.get(event.server)?.atUs ?? -1);
      this.openOperations.delete(event.server);
    } else if (event.kind === "crash") this.openOperations.delete(event.server);
    else return;
    this.busyAtUs = event.atUs;
  }
}
