/**
 * The entry point of a live cluster's child processes. `serve FOLDER NAME ID PORT CLOCK_ORIGIN_US DISK` runs one
 * server, or all clerks, and connects to the switchboard on PORT as ID. `replay FILE` replays a record and prints the
 * result. `watch FOLDER` checks a running cluster against the laws on each request.
 */
import { readJson } from "../../base/read-text";
import "../../load-course";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { enableStackWriters } from "../../base/platform/stack-writer";
import { describeMachineError } from "../../base/machine-error";
import { endIfOrphaned } from "../../engine/runtime/orphan";
import { LoadedProgram } from "../../engine/runtime/realm";
import type { Program } from "../../engine/runtime/program";
import type { NodeId } from "../../engine/trace/event";
import { SECRET, restoreUndefined, type FromNode, type Hello, type ToNode } from "../node-messages";
import { RecordWriter, readRunSettings } from "../record/record";
import { onJson, sendJson } from "../sockets";
import { LossyStore, realStore, type FileStore } from "./file-store";
import { LawWatch, type CheckRequest } from "../record/law-watch";
import { LiveNode } from "./node";
import { replayRecord } from "../record/replay";
import { SavedFile } from "./saved-file";
import { WallClock } from "./wall-clock";

/** The nodes of this process. They share one queue, so each event finishes before the next one starts. */
class NodeProcess {
  private readonly nodes = new Map<NodeId, LiveNode>();
  private readonly waiting: (() => Promise<void> | void)[] = [];
  private isBusy = false;
  private isPaused = false;
  private record: RecordWriter | undefined;

  constructor(
    private readonly program: LoadedProgram,
    private readonly folder: string,
    private readonly store: FileStore,
    private readonly clock: WallClock,
    private readonly socket: Socket,
  ) {}

  handleMessage(message: ToNode): void {
    if (message.kind === "boot") return this.boot(message);
    if (message.kind === "mark") return this.queue(() => this.sendProgressMark());
    if (message.kind === "pause" || message.kind === "resume") return this.setPaused(message.kind === "pause");
    if (message.kind === "trap") return this.nodes.get(message.node)?.trap(message.trap);
    const { node, event, sentAtUs, call } = message;
    if (sentAtUs !== undefined) this.clock.see(sentAtUs);
    this.queue(() => this.nodes.get(node)!.turn(restoreUndefined(event), { call }));
  }

  private boot({ node, incarnation, setup }: ToNode & { kind: "boot" }): void {
    // Open the files only now, because a spare process starts while its predecessor is still writing them.
    const disk = setup.role === "clerk" ? undefined : new SavedFile(this.folder, this.store);
    const { clock } = this;
    const record = (this.record ??= new RecordWriter(join(this.folder, "record.jsonl")));
    const sendOutput = (output: FromNode): void => sendJson(this.socket, output);
    const later = (work: () => Promise<void>): void => this.queue(work);
    const booting = new LiveNode(node, this.program.realm(), { clock, record, disk, sendOutput, later });
    this.nodes.set(node, booting);
    const boot = { ...setup, state: disk?.state, snapshot: disk?.snapshot };
    this.queue(() => booting.turn(["boot", JSON.stringify(boot)], { incarnation }));
  }

  private queue(turn: () => Promise<void> | void): void {
    this.waiting.push(turn);
    void this.work();
  }

  private setPaused(isPaused: boolean): void {
    this.isPaused = isPaused;
    void this.work();
  }

  private sendProgressMark(): void {
    const [node] = this.nodes.keys();
    if (node !== undefined) sendJson(this.socket, { node, atUs: this.clock.nowUs, effects: [] } satisfies FromNode);
  }

  private async work(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    while (!this.isPaused && this.waiting.length > 0) await this.waiting.shift()!();
    this.isBusy = false;
  }
}

function serve([data, name, launchId, port, originUs, disk]: readonly string[]): void {
  const program = readJson(data, "program.json") as Program;
  const socket = connect({ port: Number(port), host: "127.0.0.1", noDelay: true });
  const store = disk === "lossy" ? new LossyStore() : realStore;
  const nodeProcess = new NodeProcess(
    new LoadedProgram(program),
    join(data, name),
    store,
    new WallClock(Number(originUs)),
    socket,
  );
  const hello: Hello = { launchId, secret: process.env[SECRET]! };
  sendJson(socket, hello);
  onJson<ToNode>(socket, nodeProcess.handleMessage.bind(nodeProcess), () => process.exit(1));
  // Without the switchboard, a server can't reach anything, so it exits.
  socket.on("close", () => process.exit());
}

/** Replies to each {@link CheckRequest} on standard input with a {@link CheckResult} on standard output. */
function watch(data: string): void {
  const lawWatch = new LawWatch(readRunSettings(data));
  const check = ({ records, nowUs }: CheckRequest): void =>
    sendJson(process.stdout, lawWatch.checkNewLines(records, nowUs));
  onJson(process.stdin, check, () => process.exit(1));
}

endIfOrphaned();
// A system error, such as a full disk, ends the process. The parent reports this message as the reason.
process.on("uncaughtException", (error) => {
  process.stderr.write(describeMachineError(error) ?? error.stack ?? error.message);
  process.exit(1);
});
enableStackWriters();
process.on("SIGINT", () => undefined);
const [, , mode, ...args] = process.argv;
if (mode === "serve") serve(args);
else if (mode === "watch") watch(args[0]);
else void replayRecord(args[0]).then((replayed) => process.stdout.write(JSON.stringify(replayed)));
