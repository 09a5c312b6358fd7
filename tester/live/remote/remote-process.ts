/** Controls a server process on another machine, through `raftlab live host` on that machine. */
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { UsageError } from "../../base/usage-error";
import type { Program } from "../../engine/runtime/program";
import { kitIdentity } from "../../run/kit-identity";
import { onJson, sendJson } from "../sockets";
import type { FromHost, ToHost } from "./host-messages";
import type { FromNode, ToNode } from "../node-messages";
import type { DiskKind, ServerProcess } from "../live-process";

const REPLY_TIMEOUT_MS = 5_000;
const DEFAULT_PORT = 7110;

export interface RemoteServer {
  /** The host and port: `alice:7110`. */
  address: string;
  secret: string;
  /** The cluster's ID, which names its data folder on the other machine. */
  cluster: string;
  name: string;
  /** The cluster's local data folder, which holds a copy of the server's record. */
  data: string;
}

/**
 * Returns the time (µs) up to which a remote server's record has been copied here, or undefined if the copy is
 * complete.
 */
export function copiedUntil(folder: string): number | undefined {
  const file = join(folder, "copied-until");
  return existsSync(file) ? Number(readFileSync(file, "utf8")) : undefined;
}

export class RemoteProcess implements ServerProcess {
  pid: number | undefined;
  private readonly ending = Promise.withResolvers<string>();
  readonly gone = this.ending.promise;
  private readonly folder: string;
  private readonly socket: Socket;
  private onReply: ((refused?: string) => void) | undefined;

  constructor(
    private readonly remote: RemoteServer,
    private readonly onOutput: (output: FromNode) => void,
  ) {
    this.folder = join(remote.data, remote.name);
    mkdirSync(this.folder, { recursive: true });
    const { hostname, port } = new URL(`tcp://${remote.address}`);
    this.socket = connect({ host: hostname, port: Number(port) || DEFAULT_PORT, noDelay: true });
    onJson(this.socket, (message: FromHost | undefined) => this.handleMessage(message));
    this.socket.on("close", () => {
      this.onReply?.(`${remote.address} doesn't respond. Run raftlab live host on that machine first.`);
      this.ending.resolve(`${remote.address} can't be reached`);
    });
  }

  /**
   * Copies the missing part of the server's record, and disconnects.
   *
   * @throws UsageError if the host refuses or is down
   */
  static async copyRecord(remote: RemoteServer, program: Program): Promise<void> {
    const process = new RemoteProcess(remote, () => undefined);
    await process.handshake(program);
    process.socket.destroy();
  }

  /** Starts the server on the other machine. @throws UsageError if the host refuses or doesn't respond */
  static async start(
    remote: RemoteServer,
    { program, disk, nowUs }: { program: Program; disk: DiskKind; nowUs: () => number },
    onOutput: (output: FromNode) => void,
  ): Promise<RemoteProcess> {
    const process = new RemoteProcess(remote, onOutput);
    await process.handshake(program);
    const atUs = nowUs();
    process.saveCopiedUntil(atUs);
    await process.request({ kind: "begin", atUs, disk });
    return process;
  }

  write(message: ToNode): void {
    this.send({ kind: "write", message });
  }

  kill(): void {
    this.send({ kind: "signal", signal: "kill" });
    // The signal may never reach the other machine, so don't wait forever for a reply.
    setTimeout(() => this.socket.destroy(), REPLY_TIMEOUT_MS).unref();
  }

  pause(): void {
    this.send({ kind: "signal", signal: "pause" });
  }

  resume(): void {
    this.send({ kind: "signal", signal: "resume" });
  }

  private async handshake(program: Program): Promise<void> {
    const { secret, cluster, name } = this.remote;
    const record = join(this.folder, "record.jsonl");
    const knownBytes = existsSync(record) ? statSync(record).size : 0;
    this.send({ kind: "hello", secret, kit: kitIdentity().hash });
    await this.request({ kind: "about", cluster, name, program, knownBytes });
    rmSync(join(this.folder, "copied-until"), { force: true });
  }

  private request(question: ToHost): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.socket.destroy(), REPLY_TIMEOUT_MS);
      this.onReply = (refused) => {
        clearTimeout(timer);
        this.onReply = undefined;
        if (refused === undefined) resolve();
        else reject(new UsageError(refused));
      };
      this.send(question);
    });
  }

  private send(message: ToHost): void {
    sendJson(this.socket, message);
  }

  private handleMessage(message: FromHost | undefined): void {
    switch (message?.kind) {
      case undefined:
        // The reply isn't JSON, so some other service is listening on this port.
        this.socket.destroy();
        return;
      case "refused":
        this.onReply?.(`${this.remote.address}: ${message.why}`);
        this.socket.destroy();
        return;
      case "record":
        return appendFileSync(join(this.folder, "record.jsonl"), message.text);
      case "ready":
        return this.onReply?.();
      case "up":
        this.pid = message.pid;
        return this.onReply?.();
      case "output":
        // A message without effects is a progress marker: all record lines before its time have already arrived.
        if (message.output.effects.length === 0) this.saveCopiedUntil(message.output.atUs);
        return this.onOutput(message.output);
      case "gone":
        rmSync(join(this.folder, "copied-until"), { force: true });
        this.ending.resolve(message.how);
        this.socket.destroy();
        return;
    }
  }

  private saveCopiedUntil(atUs: number): void {
    writeFileSync(join(this.folder, "copied-until"), String(atUs));
  }
}
