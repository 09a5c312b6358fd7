import type { Contrast } from "../run/result";
import { fitToWidth } from "./terminal/wrap";
import { cutShown, line, shown, type Shown } from "../base/text/shown";
import { secondsOf } from "../engine/trace/event";
import { replayCommand } from "./run-commands";
import { WIDTH } from "./terminal/width";
import type { TimelineMark } from "./timeline/timeline-data";

const TEXT_MAX = 240;

/** Describes the most similar passing run, and the point where it diverges from the failing run. */
export function contrastLines({ token, without, parting }: Contrast, impl: string, width = WIDTH): Shown[] {
  const lines = [line`  Passes:    ${replayCommand(token, impl)}`];
  const add = (text: Shown) => lines.push(fitToWidth(line`             ${cutShown(text, TEXT_MAX)}`, width));
  if (without !== undefined) add(line`the same run without "${shown(without)}"`);
  if (parting === undefined) return lines;
  const { atUs, what, here, there } = parting;
  add(
    line`${secondsOf(atUs)}  ${shown(what)} ${shown(here)} in the failing run, but ${shown(there)} in the passing run`,
  );
  return lines;
}

/** Adds a mark for the event at which the failing run diverges from the most similar passing run. */
export function withParting(marks: readonly TimelineMark[], contrast: Contrast | undefined): TimelineMark[] {
  const parting = contrast?.parting;
  if (parting === undefined) return [...marks];
  const { what, here, there } = parting;
  const text = `${what} ${here} in this run, but ${there} in the passing run ${contrast!.token}`;
  const before = marks.filter(({ n }) => n < parting.n);
  return [...before, { n: parting.n, kind: "event", text }, ...marks.slice(before.length)];
}
