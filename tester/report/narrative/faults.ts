/**
 * Summarizes the faults (crashes, pauses, cut links, held messages) that the tester injected between two numbered steps
 * of a run's narrative, such as "S1 crashes. Only S2 is cut off." A fault that is already over is left out.
 *
 * Faults aren't numbered steps, because a run has many that no longer matter.
 */
import { groupBy } from "../../base/group-by";
import { listed } from "../../base/text/shown";
import { Links } from "../../engine/net/links";
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { actionOf } from "../cluster-view/captions";
import { sidesOf } from "../cluster-view/cuts";
import type { Arrow, Sign, StoryRow } from "./step";
import type { StoryRun } from "./story-run";

/** The symbol for what happens to a node, and its words for one node and for several. */
const FATES = {
  crash: ["↯", "crashes", "crash"],
  reboot: ["↻", "crashes and restarts", "crash and restart"],
  cutCrash: ["↯", "crashes mid-event", "crash mid-event"],
  cutReboot: ["↻", "crashes mid-event and restarts", "crash mid-event and restart"],
  boot: ["↻", "restarts", "restart"],
  pause: ["‖", "is paused", "are paused"],
  resume: ["▸", "resumes", "resume"],
} as const;

/** If more links than this are cut, the text gives only their number. */
const LINKS_MAX = 4;

function isFault(event: TraceEvent): boolean {
  return event.kind === "boot" ? event.incarnation > 1 : ["fault", "crash", "pause", "resume"].includes(event.kind);
}

export class Faults {
  private readonly all: TraceEvent[];

  constructor(private readonly run: StoryRun) {
    this.all = run.events.filter(isFault);
  }

  /** Returns the row for the events after `from` and before `to`, unless they change nothing for these nodes. */
  between(from: number, to: number, nodes: readonly NodeId[]): StoryRow | undefined {
    const { run } = this;
    const last = this.all.findLast(({ n }) => n > from && n < to);
    if (last === undefined) return undefined;
    const signs: Sign[] = [];
    const sentences: string[] = [];
    for (const [fate, own] of groupBy(nodes, (node) => this.fateOf(node, from, to))) {
      if (fate === undefined) continue;
      const [text, one, several] = FATES[fate];
      signs.push(...own.map((node): Sign => ({ node, look: "plain", text, after: 0 })));
      sentences.push(`${run.names(own)} ${own.length === 1 ? one : several}`);
    }
    const [before, after] = [from, to].map((n) => this.network(n, nodes));
    sentences.push(...after.texts.filter((text, i) => text !== before.texts[i]));
    if (sentences.length === 0) return undefined;
    const arrows = after.texts[0] === before.texts[0] ? [] : after.oneWay;
    const isSpread = this.all.some(({ n, atUs }) => n > from && atUs < last.atUs - 1_000);
    return { n: last.n, atUs: last.atUs, isSpread, text: `${sentences.join(". ")}.`, signs, arrows };
  }

  private fateOf(node: NodeId, from: number, to: number): keyof typeof FATES | undefined {
    const own = this.all.filter((event) => "server" in event && event.server === node && event.n < to);
    const was = own.findLast(({ n }) => n <= from)?.kind;
    const is = own.at(-1)?.kind;
    const isCut = Boolean(own.findLast((event) => event.kind === "crash")?.cut);
    if (is === "crash" || is === "pause") return is === was ? undefined : is === "crash" && isCut ? "cutCrash" : is;
    const reboot = isCut ? "cutReboot" : "reboot";
    if (own.some(({ n, kind }) => n > from && kind === "boot")) return was === "crash" ? "boot" : reboot;
    return was === "pause" ? "resume" : undefined;
  }

  /** Describes the links, the network's quality and its held messages just before event `n`, in a sentence each. */
  private network(n: number, nodes: readonly NodeId[]): { texts: string[]; oneWay: Arrow[] } {
    const { name } = this.run;
    const faults = this.all.filter((event): event is EventOf<"fault"> => event.kind === "fault" && event.n < n);
    const links = new Links();
    for (const fault of faults) links.apply(fault);
    const sides = sidesOf(nodes, (a, b) => links.isOpen(a, b) || links.isOpen(b, a));
    const pairs = sides.flatMap((side) => side.flatMap((from) => side.map((to) => ({ from, to }))));
    const closed = pairs.filter(({ from, to }) => !links.isOpen(from, to) && (from < to || links.isOpen(to, from)));
    const cuts = closed.map(({ from, to }) => `${name(from)} ${links.isOpen(to, from) ? "→" : "↔"} ${name(to)}`);
    const cutText = cuts.length > LINKS_MAX ? `${cuts.length} links are cut` : `The network cuts ${listed(cuts)}`;
    const reach = [...(sides.length > 1 ? [this.splitText(sides)] : []), ...(cuts.length > 0 ? [cutText] : [])];
    const profile = faults.findLast((fault) => fault.verb === "network")?.profile ?? "reliable";
    const holds = faults.filter(({ verb }) => verb === "hold");
    const releases = faults.filter((fault) => fault.verb === "release");
    const ending = releases.at(-1)?.isAbandoned ? "The network drops the held messages" : "The hold ends";
    const holding = holds.length > releases.length ? actionOf(holds.at(-1)!, name)! : ending;
    return {
      texts: [
        reach.join(". ") || (this.isAll(nodes) ? "All links work" : "The links among these nodes work"),
        `The network becomes ${profile}`,
        holding,
      ],
      oneWay: closed.filter(({ from, to }) => links.isOpen(to, from)).map((link) => ({ ...link, look: "cut" })),
    };
  }

  /** Whether `nodes` includes every server. In a large cluster, the narrative covers only the nodes that act. */
  private isAll(nodes: readonly NodeId[]): boolean {
    return this.run.ids.every((id) => nodes.includes(id));
  }

  private splitText(sides: readonly NodeId[][]): string {
    const { run } = this;
    const alone = sides.filter(({ length }) => length === 1).flat();
    const only = alone.length === 1 && this.isAll(sides.flat()) ? "Only " : "";
    if (alone.length >= sides.length - 1)
      return `${only}${run.names(alone)} ${alone.length > 1 ? "are" : "is"} cut off`;
    return `The network splits into ${listed(sides.map((side) => `{${side.map(run.name).join(", ")}}`))}`;
  }
}
