/** A live cluster with its clients and its HTTP service. `raftlab live` runs one until Ctrl-C. */
import { randomBytes } from "node:crypto";
import type { Server } from "node:http";
import { isUsageError } from "../base/usage-error";
import type { Effect } from "../engine/runtime/mailbox";
import type { NodeId } from "../engine/trace/event";
import { Clerks, LogClient } from "./clients";
import { answer, keyValueHandler, logHandler, serveHttp, type HttpHandler } from "./http-service";
import { LiveCluster, type LiveOptions } from "./live-cluster";
import { removeRunningFile, writeRunningFile } from "./running";
import { steer } from "./steering";

export class Session {
  readonly cluster: LiveCluster;
  /** A session uses `clerks` for a key/value service, and `log` for a plain log. */
  readonly clerks: Clerks;
  readonly log: LogClient;
  readonly secret = randomBytes(8).toString("hex");
  private http: Server | undefined;

  constructor(readonly options: LiveOptions) {
    this.cluster = new LiveCluster({
      ...options,
      onEffect: (node, effect) => this.handleEffect(node, effect),
      gone: (id, how) => {
        this.log.failPending(id);
        this.clerks.forget(id);
        options.gone(id, how);
      },
    });
    this.clerks = new Clerks(this.cluster);
    this.log = new LogClient(this.cluster);
  }

  get isKeyValue(): boolean {
    return this.options.program.role === "kv";
  }

  /** Starts the HTTP service and the servers, and returns the port. Port 0 picks a free one. */
  async start(port: number, handlers: readonly HttpHandler[] = []): Promise<number> {
    const { data } = this.options;
    // Only a plain log and the key/value service have HTTP routes. Other services get operations only from
    // `raftlab live test`.
    const logHandlers = this.options.program.role === "raft" ? [logHandler(this.log)] : [];
    const serviceHandlers = this.isKeyValue ? [keyValueHandler(this.clerks)] : logHandlers;
    const served = await serveHttp(port, [...serviceHandlers, this.control, ...handlers]);
    this.http = served.server;
    await this.cluster.start();
    writeRunningFile(data, { port: served.port, secret: this.secret });
    return served.port;
  }

  async stop(): Promise<void> {
    this.http?.close();
    this.http?.closeAllConnections();
    await this.cluster.stop();
    removeRunningFile(this.options.data);
  }

  /** Handles commands such as `POST /control/kill/S1`, which require the secret. */
  private readonly control: HttpHandler = async ({ method, path: [resource, verb = "", ...args], secret }) => {
    if (resource !== "control") return undefined;
    if (secret !== this.secret) return answer(403, "This request requires the cluster's secret.");
    if (method !== "POST") return answer(405, "Use POST.");
    try {
      return answer(200, await steer(this.cluster, verb, args));
    } catch (error) {
      if (isUsageError(error)) return answer(400, error.message);
      throw error;
    }
  };

  private handleEffect(node: NodeId, effect: Effect): void {
    this.log.handleEffect(node, effect);
    this.options.onEffect(node, effect);
    // An uncaught error kills the server, as it would any real process.
    if (effect[0] === "throw" && node < this.cluster.size) void this.cluster.kill(node);
  }
}
