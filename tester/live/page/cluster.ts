/** The cluster view of the live page. It follows the running cluster, and its menus inject faults. */
import type { TraceEvent } from "../../engine/trace/event";
import { condense } from "../../report/cluster-view/condense";
import { RunAnimation } from "../../report/cluster-view/run-animation";
import type { Moment } from "../../report/cluster-view/moment";
import type { SpriteTarget } from "../../report/cluster-view/sprite";
import { ClusterViewer } from "../../report/cluster-view/page/cluster-view";
import type { MenuAction } from "../../report/cluster-view/page/menu";
import type { ClusterStatus } from "../cluster-status";

/** When the view holds more than `most` events, it keeps the last `afterTrim` and drops nearly all older ones. */
const EVENTS = { most: 40_000, mostWhilePaused: 200_000, afterTrim: 10_000 };

/** The enlarged picture is laid out for this width, which leaves room for the logs beside the ring. */
const ENLARGED_PX = 660;

export class LiveView {
  private readonly view: ClusterViewer;

  constructor(
    host: HTMLElement,
    private status: ClusterStatus,
    private readonly command: (...args: string[]) => void,
    onDraw: (moment: Moment) => void,
  ) {
    const animation = new RunAnimation(status.protocol, status.servers.length);
    this.view = new ClusterViewer(host, animation, {
      isLive: true,
      onDraw,
      actionsOf: (target) => this.actionsOf(target),
    });
  }

  setEnlarged(isEnlarged: boolean): void {
    this.view.widthMaxPx = isEnlarged ? ENLARGED_PX : Infinity;
    this.view.redraw();
  }

  show(status: ClusterStatus): void {
    const { view } = this;
    const { animation, mode } = view.player;
    this.status = status;
    const most = mode === "paused" ? EVENTS.mostWhilePaused : EVENTS.most;
    if (status.isAnew || animation.last < 0) this.begin(status.events);
    else if (animation.last > most) this.begin(condense([...animation.events, ...status.events], EVENTS.afterTrim));
    else animation.append(status.events);
    view.redraw();
  }

  private begin(events: readonly TraceEvent[]): void {
    if (events.length === 0) return;
    const animation = new RunAnimation(this.status.protocol, this.status.servers.length).append(events);
    this.view.load(animation);
    this.view.goTo(animation.last);
    this.view.play();
  }

  /**
   * Returns the menu for a server or link, based on the cluster's current state even if the view shows an earlier time.
   */
  private actionsOf(target: SpriteTarget): MenuAction[] {
    const { servers, cut } = this.status;
    const action = (label: string, ...args: string[]): MenuAction => ({ label, run: () => this.command(...args) });
    const heal = cut.length === 0 ? [] : [action("Heal all links", "heal")];
    if (target.kind === "server") {
      const { name, isUp, isPaused } = servers[target.id];
      if (!isUp) return [action("Restart", "restart", name)];
      const pauseOrResume = isPaused ? action("Resume", "resume", name) : action("Pause", "pause", name);
      return [action("Kill", "kill", name), pauseOrResume, action("Cut off", "cut", name), ...heal];
    }
    if (target.kind !== "link") return [];
    const [a, b] = target.between.map((id) => servers[id].name);
    const open = [
      [a, b],
      [b, a],
    ].filter((way) => !cut.includes(way.join(" → ")));
    const ways = open.map((way) => action(`Cut ${way.join(" → ")}`, "cut", ...way));
    const both = { label: "Cut both ways", run: () => ways.forEach((way) => way.run()) };
    return [...(ways.length === 2 ? [both] : []), ...ways, ...heal];
  }
}
