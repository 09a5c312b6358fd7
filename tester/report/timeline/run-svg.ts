/** Exports a run as an animated SVG, which plays the key events of its failure or the events between two times. */
import { renderAnimatedSvg } from "../cluster-view/animated-svg";
import { RunAnimation } from "../cluster-view/run-animation";
import { findCauseIndex } from "../cluster-view/player";
import type { DrawnRun } from "./drawn-run";
import { buildTimelineReport } from "./page-content";
import { toPlayerSteps } from "./steps";

/** Virtual times in µs. If either is given, even a failed run is played event by event. */
export interface TimeRange {
  fromUs?: number | undefined;
  untilUs?: number | undefined;
}

/** Returns the SVG's text. If the animation had to stop early, `cutAtUs` is the virtual time at which it stops. */
export function renderRunSvg(drawn: DrawnRun, { fromUs, untilUs }: TimeRange = {}): { svg: string; cutAtUs?: number } {
  const { headline, token, isFailure, data } = buildTimelineReport(drawn, Infinity);
  const { events } = data;
  const animation = new RunAnimation(data.protocol, data.servers).append(events, data.states);
  const keyEvents = isFailure && (fromUs ?? untilUs) === undefined ? toPlayerSteps(data) : [];
  const title = `${token}: ${headline}`;
  if (keyEvents.length > 0)
    return { svg: renderAnimatedSvg(animation, { title, keyEvents, still: findCauseIndex(keyEvents) }).svg };
  const lastIndexAt = (us: number): number => Math.max(0, events.filter(({ atUs }) => atUs <= us).length - 1);
  const until = lastIndexAt(untilUs ?? Infinity);
  const { svg, reached } = renderAnimatedSvg(animation, {
    title,
    from: Math.min(lastIndexAt(fromUs ?? -1), Math.max(0, animation.last - 1)),
    until,
  });
  return reached >= until ? { svg } : { svg, cutAtUs: events[reached].atUs };
}
