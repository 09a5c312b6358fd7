/**
 * Starts the child processes of a live cluster on this machine, and accepts the TCP connection that each opens back to
 * the tester.
 */
import { createServer, type Socket } from "node:net";
import type { FromNode, Hello } from "./node-messages";
import { LiveProcess, type JoinOptions } from "./live-process";
import { listen, onJson } from "./sockets";

export class Launcher {
  /** The running processes, by the ID that each one sends in its hello. */
  private readonly running = new Map<string, LiveProcess>();
  private readonly spares = new Map<string, LiveProcess>();
  private readonly listener = createServer({ noDelay: true }, (socket) => this.acceptConnection(socket));
  private port = 0;
  private isClosed = false;
  private count = 0;

  constructor(
    private readonly joinOptions: Omit<JoinOptions, "port">,
    private readonly onOutput: (output: FromNode) => void,
  ) {}

  async open(): Promise<number> {
    this.port = await listen(this.listener, 0);
    return this.port;
  }

  async close(): Promise<void> {
    this.isClosed = true;
    const all = [...this.running.values()];
    for (const each of all) each.kill();
    await Promise.all(all.map(({ gone }) => gone));
    this.listener.close();
  }

  /**
   * Starts a process for the folder `name`. Resolves when the process has connected or exited.
   *
   * @param hasSpare whether to start a second process too, so that a restart after a kill is immediate
   */
  async start(name: string, hasSpare: boolean): Promise<LiveProcess> {
    const ready = this.spares.get(name) ?? this.launch(name);
    this.spares.delete(name);
    await Promise.race([ready.joined, ready.gone]);
    if (hasSpare && !this.isClosed) this.spares.set(name, this.launch(name));
    return ready;
  }

  private launch(name: string): LiveProcess {
    const launchId = `${name}/${++this.count}`;
    const started = new LiveProcess(name, launchId, { ...this.joinOptions, port: this.port });
    this.running.set(launchId, started);
    void started.gone.then(() => this.running.delete(launchId));
    return started;
  }

  /** Accepts a connection only if its first message has the secret, which only our own processes know. */
  private acceptConnection(socket: Socket): void {
    let isAuthenticated = false;
    onJson(socket, (message: unknown) => {
      if (isAuthenticated) return this.onOutput(message as FromNode);
      // Don't trust the message yet, because any program on this machine can connect.
      const hello = message as Hello | undefined;
      if (hello?.secret !== this.joinOptions.secret) {
        socket.destroy();
        return;
      }
      isAuthenticated = true;
      this.running.get(hello.launchId)?.join(socket);
    });
  }
}
