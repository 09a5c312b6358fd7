/** Builds the legend of the cluster view: each symbol that the picture uses, with its meaning. */
import type { RunAnimation } from "./run-animation";
import { logWordsOf, matchSign, nextSign } from "./logs";
import { box, disc, path, text, type Shape } from "./sprite";
import { LOST_SHAPES, messageSymbol } from "./traffic";

type LegendEntry = [shapes: Shape[], meaning: string];

/** Returns the symbols and their meanings. Each symbol fits into a 22 px square around the origin. */
export function buildLegend(animation: RunAnimation): LegendEntry[] {
  const { term, committed } = logWordsOf(animation);
  const entry = (className: string): Shape[] => [box(className, -9, -8, 18, 16), text(className, 0, 0, "1")];
  const entries: LegendEntry[] = [
    [entry("committed"), `${committed} entry of ${term} 1`],
    [entry("pending"), `not ${committed}`],
  ];
  const progress: LegendEntry[] = [
    [[nextSign(0, 0)], "nextIndex"],
    [[matchSign(0, 0)], "matchIndex"],
  ];
  const owned: LegendEntry = [
    [box("item owned", -7, -8, 14, 16, 2), text("item owned", 0, 0, "3")],
    "owned by the group",
  ];
  const hasLogs = animation.hasEntries && animation.groups.last.some(({ isPlain }) => !isPlain);
  return [
    [[disc("track", 8), ["circle", { class: "left", r: 8, pathLength: 1.5, transform: "rotate(-90)" }]], "timer"],
    [messageSymbol("request", 0), "request"],
    [messageSymbol("entries", 0), "with entries"],
    [messageSymbol("heartbeat", 0), "heartbeat"],
    [messageSymbol("reply", 0), "reply"],
    [messageSymbol("yes", 0), "yes"],
    [messageSymbol("no", 0), "no"],
    [LOST_SHAPES, "lost"],
    [[path("sign", "M-5 6L-1 -6M1 6L5 -6")], "cut link"],
    ...(animation.groups.last.some(({ owns }) => owns !== undefined) ? [owned] : []),
    ...(hasLogs ? entries : []),
    ...(hasLogs && animation.hasProgress ? progress : []),
  ];
}
