/**
 * Runs a scenario's servers and clerks as real processes. It implements `Hosting`, the interface through which a
 * scenario's cluster boots, crashes and calls its nodes, in place of the simulator. The processes keep their own
 * records, so it records only what the monitor of progress needs.
 */
import { Server } from "../engine/cluster/server";
import type { Calls } from "../engine/net/calls";
import type { Disk } from "../engine/cluster/disk";
import type { Effect } from "../engine/runtime/mailbox";
import type { Hosting, HostOptions, Started } from "../engine/cluster/host";
import type { ClerkRequest } from "../engine/trace/operations";
import type { JsonText, NodeId } from "../engine/trace/event";
import type { MethodCall } from "../engine/trace/replica-methods";
import type { LiveCluster } from "./live-cluster";
import { SavedFile } from "./node/saved-file";

class RealServer extends Server {
  /** True if the process has booted and isn't being killed. */
  hasBooted = false;
  /** Set while the process is being killed. It resolves when the process has exited. */
  ending: Promise<void> | undefined;

  override get isUp(): boolean {
    return this.hasBooted;
  }

  override clear(): void {
    super.clear();
    this.hasBooted = false;
  }
}

/** Returns a read-only view of a server's current disk. */
function diskIn(folder: string): Disk {
  return {
    get state() {
      return new SavedFile(folder).state;
    },
    get snapshot() {
      return new SavedFile(folder).snapshot;
    },
    save: () => undefined,
  };
}

export class RealHost implements Hosting {
  readonly servers: readonly RealServer[];

  constructor(
    private readonly live: LiveCluster,
    private readonly options: HostOptions,
  ) {
    this.servers = live.servers.map(({ id }) => new RealServer(id, diskIn(live.folderOf(id))));
  }

  get calls(): Calls {
    return this.live.calls;
  }

  stop(): void {
    this.options.sim.stop();
  }

  /**
   * Never reports a message storm. Only the simulator detects storms, because message rates are measured in virtual
   * time.
   */
  storm(): undefined {
    return undefined;
  }

  busyFrames(): string[] {
    return [];
  }

  async boot(id: NodeId): Promise<void> {
    const server = this.servers[id];
    await server.ending;
    const { stateMachine } = this.options;
    const { snapshot } = server.disk;
    if (stateMachine !== undefined && snapshot !== undefined) {
      server.applied = stateMachine.indexOf(snapshot);
      server.restored = server.applied;
    }
    server.incarnation++;
    await this.live.restart(id);
    server.hasBooted = this.live.servers[id].isUp;
    this.options.record({ kind: "boot", server: id, incarnation: server.incarnation });
    await this.options.afterEvent();
  }

  bootClerk(): Promise<NodeId> {
    return this.live.bootClerk();
  }

  crash(id: NodeId): void {
    const server = this.servers[id];
    this.markAsDown(server);
    server.ending = this.live.kill(id);
  }

  pause(id: NodeId): void {
    this.servers[id].paused = true;
    this.options.record({ kind: "pause", server: id });
    this.live.pause(id);
  }

  resume(id: NodeId): void {
    this.servers[id].paused = false;
    this.options.record({ kind: "resume", server: id });
    this.live.resume(id);
  }

  call(id: NodeId, call: MethodCall): Promise<void> {
    this.live.give(id, call);
    return Promise.resolve();
  }

  start(id: NodeId, command: JsonText): Promise<Started | undefined> {
    return this.live.startCommand(id, command);
  }

  operate(clerk: NodeId, request: ClerkRequest, onAnswer: (value: string | undefined) => void): Promise<void> {
    this.live.operate(clerk, request, onAnswer);
    return Promise.resolve();
  }

  handleEffect(node: NodeId, effect: Effect): void {
    const server = this.servers[node] as RealServer | undefined;
    if (server !== undefined && server.ending === undefined) this.handleServerEffect(server, effect);
    void this.options.afterEvent();
  }

  /** Handles the exit of a server's process, whatever caused it. */
  handleExit(id: NodeId): void {
    const server = this.servers[id] as RealServer | undefined;
    if (server === undefined) return;
    this.markAsDown(server);
    server.ending = undefined;
    void this.options.afterEvent();
  }

  private markAsDown(server: RealServer): void {
    server.clear();
    this.options.record({ kind: "crash", server: server.id, incarnation: server.incarnation, kept: 0, cut: 0 });
  }

  private handleServerEffect(server: RealServer, effect: Effect): void {
    const { record } = this.options;
    if (effect[0] === "state") {
      server.setState(effect[1], effect[2]);
      record({ kind: "state", server: server.id, term: effect[1], isLeader: effect[2] });
    } else if (effect[0] === "started") {
      record({ kind: "started", server: server.id, index: effect[1], term: effect[2], isLeader: effect[3] });
    } else if (effect[0] === "applySnapshot") {
      server.restored = effect[1];
      server.applied = server.restored;
    } else if (effect[0] === "apply") {
      const [, index, command] = effect;
      server.applied = index;
      server.commands.set(index, command);
      record({ kind: "apply", server: server.id, index, command });
      this.options.stateMachine?.recordApply(server, index, command);
    }
  }
}
