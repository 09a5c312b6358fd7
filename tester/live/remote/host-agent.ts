/** `raftlab live host`: runs servers for clusters that other machines control. */
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { readPart } from "../../base/read-part";
import { kitIdentity } from "../../run/kit-identity";
import { listen, onJson, sendJson } from "../sockets";
import { isClusterId, type FromHost, type ToHost } from "./host-messages";
import { Launcher } from "../launcher";
import type { LiveProcess } from "../live-process";
import { completeRecord } from "../record/record";
import { SavedFile } from "../node/saved-file";
import { steadyUs } from "../node/wall-clock";

/** The maximum number of bytes that a client may send before it has authenticated. */
const UNAUTHENTICATED_BYTES_MAX = 65_536;
const COPY_EVERY_MS = 250;

interface HostAgentOptions {
  address: string;
  port: number;
  data: string;
  secret: string;
  /** Called with a status line when a server starts or exits. */
  log: (text: string) => void;
}

/** Listens for clusters, and returns the port. @throws Error if the system refuses the address or port */
export async function serveHost(options: HostAgentOptions): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  const foldersInUse = new Map<string, Promise<void>>();
  const server = createServer({ noDelay: true }, (socket) => void new Connection(socket, options, foldersInUse));
  return listen(server, options.port, options.address);
}

/** One connection, which controls one server of a cluster. */
class Connection {
  private isAuthenticated = false;
  private data = "";
  private name = "";
  private sentBytes = 0;
  private process: LiveProcess | undefined;

  constructor(
    private readonly socket: Socket,
    private readonly options: HostAgentOptions,
    /** For each folder in use, a promise that resolves when its process has exited. */
    private readonly foldersInUse: Map<string, Promise<void>>,
  ) {
    let bytes = 0;
    onJson(socket, (message: ToHost | undefined) => this.handleMessage(message));
    socket.on("data", (chunk: Buffer) => {
      bytes += chunk.length;
      if (!this.isAuthenticated && bytes > UNAUTHENTICATED_BYTES_MAX) socket.destroy();
    });
    socket.on("close", () => this.process?.kill());
  }

  private get folder(): string {
    return join(this.data, this.name);
  }

  private get record(): string {
    return join(this.folder, "record.jsonl");
  }

  private handleMessage(message: ToHost | undefined): void {
    if (!this.isAuthenticated) return this.authenticate(message);
    if (message?.kind === "about") void this.prepare(message);
    else if (message?.kind === "begin") void this.begin(message);
    else if (message?.kind === "write") this.process?.write(message.message);
    else if (message?.kind === "signal") this.process?.[message.signal]();
  }

  private authenticate(message: ToHost | undefined): void {
    if (message?.kind !== "hello") {
      this.socket.destroy();
      return;
    }
    if (message.secret !== this.options.secret) return this.refuse("that host uses a different secret.");
    if (message.kit !== kitIdentity().hash) return this.refuse("that host runs a different version of raftlab.");
    this.isAuthenticated = true;
  }

  private refuse(why: string): void {
    this.send({ kind: "refused", why });
    this.socket.end();
  }

  private send(message: FromHost): void {
    if (this.socket.writable) sendJson(this.socket, message);
  }

  /** Prepares the server's folder, and sends the part of its record that the cluster lacks. */
  private async prepare({ cluster, name, program, knownBytes }: ToHost & { kind: "about" }): Promise<void> {
    if (!isClusterId(cluster) || !/^S\d$/.test(name)) {
      this.socket.destroy();
      return;
    }
    this.data = join(this.options.data, cluster);
    this.name = name;
    await this.foldersInUse.get(this.folder);
    this.deleteOtherClusters(cluster);
    mkdirSync(this.folder, { recursive: true });
    writeFileSync(join(this.data, "program.json"), JSON.stringify(program));
    completeRecord(this.record, new SavedFile(this.folder).number);
    const bytes = existsSync(this.record) ? statSync(this.record).size : 0;
    if (bytes < knownBytes)
      return this.refuse(`the files of ${name} are missing. Use --fresh to start with empty disks.`);
    this.sentBytes = knownBytes;
    this.sendNewRecordLines();
    this.send({ kind: "ready" });
  }

  /**
   * Deletes the folders of clusters that are no longer running. Any other file belongs to the user and is left alone.
   */
  private deleteOtherClusters(cluster: string): void {
    const inUse = [...this.foldersInUse.keys()];
    for (const name of readdirSync(this.options.data).filter(isClusterId)) {
      const folder = join(this.options.data, name);
      if (name !== cluster && !inUse.some((each) => each.startsWith(folder))) rmSync(folder, { recursive: true });
    }
  }

  private async begin({ atUs, disk }: ToHost & { kind: "begin" }): Promise<void> {
    const { name, folder, data } = this;
    const joinOptions = { data, secret: randomBytes(16).toString("hex"), originUs: steadyUs() - atUs, disk };
    const launcher = new Launcher(joinOptions, (output) => {
      // A progress marker (a message without effects) implies that the record is complete so far, so send the record
      // first.
      if (output.effects.length === 0) this.sendNewRecordLines();
      this.send({ kind: "output", output });
    });
    await launcher.open();
    const process = await launcher.start(name, false);
    this.process = process;
    const copying = setInterval(() => this.sendNewRecordLines(), COPY_EVERY_MS);
    const ended = process.gone.then(async (how) => {
      clearInterval(copying);
      completeRecord(this.record, new SavedFile(folder).number);
      this.sendNewRecordLines();
      this.send({ kind: "gone", how });
      this.options.log(`${name} exited (${how})`);
      await launcher.close();
      this.foldersInUse.delete(folder);
    });
    this.foldersInUse.set(folder, ended);
    if (this.socket.destroyed) return process.kill();
    this.options.log(`${name} is running (process ${process.pid ?? 0})`);
    this.send({ kind: "up", pid: process.pid });
  }

  /** Sends the complete lines that were added to the record since the last call. */
  private sendNewRecordLines(): void {
    if (!existsSync(this.record)) return;
    const fresh = readPart(this.record, this.sentBytes);
    const whole = fresh.subarray(0, fresh.lastIndexOf("\n") + 1);
    this.sentBytes += whole.length;
    if (whole.length > 0) this.send({ kind: "record", text: whole.toString("utf8") });
  }
}
