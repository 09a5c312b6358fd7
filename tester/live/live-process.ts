/** One real process of a cluster, seen from outside: started, stopped, continued and ended by its number. */
import { mkdirSync } from "node:fs";
import type { Socket } from "node:net";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { system } from "../base/platform/system";
import { kitRoot } from "../base/kit-root";
import { limitsOf, MEMORY_LIMIT_MB } from "../run/limits";
import { liveCommand } from "../run/sandbox/child-command";
import { launchOf } from "../run/sandbox/launch";
import { endInWords, type ProcessEnd } from "../run/sandbox/process-end";
import { ProcessGroup } from "../run/sandbox/process-group";
import { SECRET, type ToNode } from "./frame";
import { sendJson } from "./sockets";

/** What is kept of what a process prints on standard error. */
const PRINTED_MAX = 4_096;

export interface Joining {
  /** The cluster's data folder. */
  data: string;
  port: number;
  secret: string;
  originUs: number;
  disk: DiskKind;
}

/** A real disk, or one that forgets at a kill what a power failure could take. */
export type DiskKind = "real" | "lossy";

/** What a cluster needs of a server's process, on whichever machine it runs. */
export interface ServerProcess {
  readonly name: string;
  readonly pid: number | undefined;
  /** Resolves when it is gone and all that it had said has been heard, with what ended it. */
  readonly gone: Promise<string>;
  write(message: ToNode): void;
  kill(): void;
  pause(): void;
  resume(): void;
}

/** Returns how to start node/child.ts. A child that reads a whole run needs twice a server's memory. */
export function childLaunch(args: string[], memoryMb = 2 * MEMORY_LIMIT_MB): ReturnType<typeof launchOf> {
  return launchOf(liveCommand(kitRoot(), args, limitsOf(memoryMb)), { kind: "none" });
}

export class LiveProcess implements ServerProcess {
  private readonly group: ProcessGroup;
  private socket: Socket | undefined;
  private printed = "";
  private hasJoined: (() => void) | undefined;
  /** Resolves when it has joined the switch. */
  readonly joined = new Promise<void>((resolve) => (this.hasJoined = resolve));
  /** Resolves when it is gone and all that it had said has been heard, with what ended it. */
  readonly gone: Promise<string>;

  constructor(
    readonly name: string,
    word: string,
    { data, port, secret, originUs, disk }: Joining,
  ) {
    mkdirSync(join(data, name), { recursive: true });
    const args = ["serve", data, name, word, String(port), String(originUs), disk];
    const launch = childLaunch(args, MEMORY_LIMIT_MB);
    // Everybody on this machine can read a command line.
    launch.env[SECRET] = secret;
    this.group = new ProcessGroup(launch, ["ignore", "ignore", "pipe"]);
    if (this.group.isStarted) {
      const errors = this.group.pipe<Readable>(2).setEncoding("utf8");
      errors.on("data", (text: string) => (this.printed = (this.printed + text).slice(-PRINTED_MAX)));
    }
    this.gone = this.group.ended.then((end) => this.whenHeard(end));
  }

  get pid(): number | undefined {
    return this.group.worker;
  }

  /** It has called. */
  join(socket: Socket): void {
    this.socket = socket;
    this.hasJoined?.();
  }

  write(message: ToNode): void {
    if (this.socket !== undefined) sendJson(this.socket, message);
  }

  /** SIGKILL: it has no time for anything. */
  kill(): void {
    this.group.kill();
  }

  /** SIGSTOP: it stands still, and knows nothing of that. Where there is no such signal, it is asked to hold its events back. */
  pause(): void {
    if (!system.canStopProcesses) this.write({ kind: "pause" });
    else if (this.pid !== undefined) process.kill(this.pid, "SIGSTOP");
  }

  resume(): void {
    if (!system.canStopProcesses) this.write({ kind: "resume" });
    else if (this.pid !== undefined) process.kill(this.pid, "SIGCONT");
  }

  private async whenHeard(end: ProcessEnd): Promise<string> {
    const { socket } = this;
    if (socket !== undefined && !socket.destroyed) await new Promise((resolve) => socket.once("close", resolve));
    const said = this.printed.trim();
    return said === "" ? endInWords(end) : `${endInWords(end)}: ${said}`;
  }
}
