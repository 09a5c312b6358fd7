/**
 * Summarizes the faults (crashes, kills, pauses, cut links, held messages) that the tester injected between two
 * numbered steps of a run's narrative, such as "S1 crashes. Only S2 is cut off." A fault that is already over is left
 * out.
 *
 * Faults aren't numbered steps, because a run has many that no longer matter.
 */
import { listed } from "../../base/text/shown";
import { Links } from "../../engine/net/links";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { describeFault } from "../../engine/trace/sentences";
import { findConnectedSides } from "../cluster-view/cuts";
import type { Arrow, Sign, NarrativeRow } from "./step";
import type { NarratedRun } from "./narrated-run";

/** The symbol for what happens to a node, and its words for one node and for several. */
const NODE_CHANGES = {
  crash: ["↯", "crashes", "crash"],
  reboot: ["↻", "crashes and restarts", "crash and restart"],
  cutCrash: ["↯", "crashes mid-event", "crash mid-event"],
  cutReboot: ["↻", "crashes mid-event and restarts", "crash mid-event and restart"],
  boot: ["↻", "restarts", "restart"],
  pause: ["‖", "is paused", "are paused"],
  resume: ["▸", "resumes", "resume"],
  kill: ["■", "gets kill()", "get kill()"],
} as const;

/** If more links than this are cut, the text gives only their number. */
const LINKS_MAX = 4;

function isFault(event: TraceEvent): boolean {
  return event.kind === "boot"
    ? event.incarnation > 1
    : ["fault", "crash", "pause", "resume", "kill"].includes(event.kind);
}

export class Faults {
  private readonly faultEvents: TraceEvent[];

  constructor(private readonly run: NarratedRun) {
    this.faultEvents = run.events.filter(isFault);
  }

  /** Returns the row for the events after `from` and before `to`, unless they change nothing for these nodes. */
  between(from: number, to: number, nodes: readonly NodeId[]): NarrativeRow | undefined {
    const { run } = this;
    const last = this.faultEvents.findLast(({ n }) => n > from && n < to);
    if (last === undefined) return undefined;
    const signs: Sign[] = [];
    const sentences: string[] = [];
    for (const [change, affected] of Map.groupBy(nodes, (node) => this.nodeChangeOf(node, from, to))) {
      if (change === undefined) continue;
      const [text, one, several] = NODE_CHANGES[change];
      signs.push(...affected.map((node): Sign => ({ node, look: "plain", text, after: 0 })));
      sentences.push(`${run.names(affected)} ${affected.length === 1 ? one : several}`);
    }
    const [before, after] = [from, to].map((n) => this.describeNetwork(n, nodes));
    // Mention only the sentences about the network that changed. The first of them is the one about links.
    sentences.push(...after.texts.filter((text, i) => text !== before.texts[i]));
    if (sentences.length === 0) return undefined;
    const arrows = after.texts[0] === before.texts[0] ? [] : after.oneWay;
    // The row shows the time of its last fault. It is "spread" if it also covers faults from over 1 ms earlier.
    const isSpread = this.faultEvents.some(({ n, atUs }) => n > from && atUs < last.atUs - 1_000);
    return { n: last.n, atUs: last.atUs, isSpread, text: `${sentences.join(". ")}.`, signs, arrows };
  }

  /**
   * Returns the net change in a node between the events `from` and `to`. For example, a crash followed by a boot is a
   * "reboot", and a pause followed by a resume is no change.
   */
  private nodeChangeOf(node: NodeId, from: number, to: number): keyof typeof NODE_CHANGES | undefined {
    const nodeFaults = this.faultEvents.filter((event) => "server" in event && event.server === node && event.n < to);
    if (nodeFaults.findLast(({ n, kind }) => n > from && kind !== "pause" && kind !== "resume")?.kind === "kill")
      return "kill";
    const kindBefore = nodeFaults.findLast(({ n }) => n <= from)?.kind;
    const kindAfter = nodeFaults.at(-1)?.kind;
    // A crash's `cut` is above 0 if the crash interrupted the handling of an event.
    const isMidEvent = Boolean(nodeFaults.findLast((event) => event.kind === "crash")?.cut);
    if (kindAfter === "crash" || kindAfter === "pause")
      return kindAfter === kindBefore ? undefined : kindAfter === "crash" && isMidEvent ? "cutCrash" : kindAfter;
    const reboot = isMidEvent ? "cutReboot" : "reboot";
    if (nodeFaults.some(({ n, kind }) => n > from && kind === "boot")) return kindBefore === "crash" ? "boot" : reboot;
    return kindBefore === "pause" ? "resume" : undefined;
  }

  /**
   * Describes the network just before event `n`. `texts` always has three items: the links, the network's quality, and
   * its held messages. `oneWay` has an arrow for each link that is cut in one direction only.
   */
  private describeNetwork(n: number, nodes: readonly NodeId[]): { texts: string[]; oneWay: Arrow[] } {
    const { run } = this;
    const { name } = run;
    const faults = this.faultEvents.filter((event): event is EventOf<"fault"> => event.kind === "fault" && event.n < n);
    const links = new Links();
    for (const fault of faults) links.apply(fault);
    const sides = findConnectedSides(nodes, (a, b) => links.isOpen(a, b) || links.isOpen(b, a));
    const pairs = sides.flatMap((side) => side.flatMap((from) => side.map((to) => ({ from, to }))));
    // List a link that is cut both ways only once.
    const closed = pairs.filter(({ from, to }) => !links.isOpen(from, to) && (from < to || links.isOpen(to, from)));
    const cuts = closed.map(({ from, to }) => `${name(from)} ${links.isOpen(to, from) ? "→" : "↔"} ${name(to)}`);
    const cutText = cuts.length > LINKS_MAX ? `${cuts.length} links are cut` : `The network cuts ${listed(cuts)}`;
    const linkSentences = [
      ...(sides.length > 1 ? [this.describeSplit(sides)] : []),
      ...(cuts.length > 0 ? [cutText] : []),
    ];
    const profile = faults.findLast((fault) => fault.verb === "network")?.profile ?? "reliable";
    const holds = faults.filter(({ verb }) => verb === "hold");
    const releases = faults.filter((fault) => fault.verb === "release");
    const releaseText = releases.at(-1)?.isAbandoned ? "The network drops the held messages" : "The hold ends";
    const holdText = holds.length > releases.length ? describeFault(holds.at(-1)!, run) : releaseText;
    return {
      texts: [
        linkSentences.join(". ") ||
          (this.includesAllServers(nodes) ? describeFault({ verb: "heal" }, run) : "The links among these nodes work"),
        describeFault({ verb: "network", profile }, run),
        holdText,
      ],
      oneWay: closed.filter(({ from, to }) => links.isOpen(to, from)).map((link) => ({ ...link, look: "cut" })),
    };
  }

  /** Whether `nodes` includes every server. In a large cluster, the narrative covers only the nodes that act. */
  private includesAllServers(nodes: readonly NodeId[]): boolean {
    return this.run.ids.every((id) => nodes.includes(id));
  }

  private describeSplit(sides: readonly NodeId[][]): string {
    const { run } = this;
    const alone = sides.filter(({ length }) => length === 1).flat();
    const only = alone.length === 1 && this.includesAllServers(sides.flat()) ? "Only " : "";
    if (alone.length >= sides.length - 1) return only + describeFault({ verb: "disconnect", nodes: alone }, run);
    return describeFault({ verb: "partition", sides }, run);
  }
}
