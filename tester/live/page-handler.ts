/** Serves the page of a live cluster, and streams updates to it. */
import type { ServerResponse } from "node:http";
import type { LawResult } from "../laws/violation";
import { formatSeconds } from "../engine/trace/event";
import { renderDocument, topBar } from "../report/markup";
import { readPageParts } from "../report/page-parts";
import { answer, type HttpHandler } from "./http-service";
import { LeaderWatch } from "./leaderless";
import type { Session } from "./session";
import type { Guard } from "./record/guard";
import { conditionOf, type StatusMoment, type ClusterStatus } from "./cluster-status";

const UPDATE_EVERY_MS = 250;
/** The number of recent status messages and state changes that a newly opened page receives. */
const FEED_MAX = 100;

const BODY = `${topBar([], `<h1 class="crumb">Your servers, live</h1><span id="pace" class="faint">Waiting for the cluster</span><span id="tools" class="end"></span>`)}
<main>
<section id="cluster" class="card" aria-label="The cluster"></section>
<div id="side" class="card" role="region" aria-label="Commands and faults" tabindex="0">
<p id="laws" role="status"></p>
<p id="progress" hidden></p>
<form id="client" aria-label="Send a command"></form>
<h2>Break it</h2>
<p class="faint help">Click a server or a link in the picture, or use these buttons. The bar under each server shows its last minute, and is thickest while it leads.</p>
<div id="lanes"></div>
<div id="network"></div>
<p id="cut" class="faint"></p>
<h2>What happened</h2>
<ol id="news"></ol>
</div>
</main>`;

/**
 * Returns the page's line about the laws, the invariants that are checked while the cluster runs. A `breach` with
 * `unknown` set is a check that couldn't decide.
 */
function describeLawStatus(lastCheck: Guard["lastCheck"]): ClusterStatus["laws"] {
  if (lastCheck === undefined)
    return { isBroken: false, text: "The run is too long to check live. Record it and replay it to check the laws." };
  const { events, breach } = lastCheck;
  if (breach === undefined)
    return { isBroken: false, text: events === 0 ? "" : `No safety law was broken in ${events} events.` };
  return { isBroken: breach.unknown === undefined, text: describeViolation(breach) };
}

/**
 * Describes a violation: `At 1.204 s: S0 and S2 are both leaders of term 1. This breaks a law: At most one leader per
 * term …`
 */
export function describeViolation({ atUs, what, title, source, unknown }: LawResult): string {
  if (unknown !== undefined) return `The laws can't be checked after ${formatSeconds(atUs)}. ${unknown}`;
  const where = source === "" ? "" : ` (${source})`;
  return `At ${formatSeconds(atUs)}: ${what} This breaks a law: ${title}${where}.`;
}

/** A buffer of the most recent items, so that a page that opens later can catch up. */
class Feed<T> {
  count = 0;
  private readonly items: T[] = [];

  add(item: T): void {
    this.items.push(item);
    this.count++;
    if (this.items.length > FEED_MAX) this.items.shift();
  }

  get last(): T | undefined {
    return this.items.at(-1);
  }

  /** Returns the items after the first `seen`, if they are still in the buffer. */
  since(seen: number): T[] {
    return this.items.slice(Math.max(0, this.items.length - (this.count - seen)));
  }
}

export class PageHandler {
  /** Set once the servers have booted. */
  guard: Guard | undefined;
  private readonly notices = new Feed<string>();
  private readonly moments = new Feed<StatusMoment>();
  private readonly leaderWatch: LeaderWatch;

  constructor(private readonly session: Session) {
    this.leaderWatch = new LeaderWatch(session.cluster);
    setInterval(() => this.recordStatusChange(), UPDATE_EVERY_MS).unref();
  }

  addNotice(text: string): void {
    this.notices.add(text);
  }

  readonly handle: HttpHandler = ({ method, path, secret }, response) => {
    const [page, ...rest] = path;
    if (rest.length > 0 || method !== "GET" || (page !== "" && page !== "sight")) return undefined;
    if (secret !== this.session.secret) return answer(403, "Use the address that raftlab live printed.");
    // `/sight` is the stream of updates that the page subscribes to.
    if (page === "sight") return this.stream(response);
    const html = renderDocument({ title: "raftlab live", body: BODY, isServed: true, ...readPageParts("live-page") });
    return { status: 200, text: html, type: "text/html; charset=utf-8" };
  };

  /** Records each server's status, if any has changed. */
  private recordStatusChange(): void {
    const { cluster } = this.session;
    if (this.guard !== undefined) this.leaderWatch.look(cluster.clock.nowUs);
    const conditions = cluster.servers.map(conditionOf);
    if (conditions.join() === this.moments.last?.conditions.join()) return;
    this.moments.add({ atUs: cluster.clock.nowUs, conditions });
  }

  /** Streams server-sent events until the page closes. */
  private stream(response: ServerResponse): undefined {
    response.writeHead(200, { "content-type": "text/event-stream", "cache-control": "no-store" });
    let notices = 0;
    let moments = 0;
    let seen = -1;
    const sendUpdate = (): void => {
      // Skip the update if the page isn't reading. Otherwise the buffer would grow without limit.
      if (response.writableNeedDrain) return;
      const { events, isAnew, next } = this.session.cluster.feed.since(seen);
      const fresh = { events, isAnew, notices: this.notices.since(notices), moments: this.moments.since(moments) };
      response.write(`data: ${JSON.stringify({ ...this.status(), ...fresh })}\n\n`);
      notices = this.notices.count;
      moments = this.moments.count;
      seen = next;
    };
    const timer = setInterval(sendUpdate, UPDATE_EVERY_MS);
    response.on("close", () => clearInterval(timer));
  }

  private status(): Omit<ClusterStatus, "notices" | "moments" | "events" | "isAnew"> {
    const { guard } = this;
    const { cluster, options } = this.session;
    const laws = describeLawStatus(guard === undefined ? { events: 0, breach: undefined } : guard.lastCheck);
    const servers = cluster.servers.map((server) => ({ ...server, name: cluster.name(server.id) }));
    const pairs = servers.flatMap((from) => servers.map((to) => [from, to] as const));
    const cut = pairs
      .filter(([from, to]) => !cluster.isOpen(from.id, to.id))
      .map(([from, to]) => `${from.name} → ${to.name}`);
    const { protocol = "raft", role } = options.program;
    const atUs = cluster.clock.nowUs;
    const progress = this.leaderWatch.describe(atUs);
    return { protocol, role, atUs, requests: cluster.calls.rpcs, servers, laws, progress, cut };
  }
}
