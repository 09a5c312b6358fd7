/** Builds the legend of the cluster view: each symbol that the picture uses, with its meaning. */
import type { RunAnimation } from "./run-animation";
import { logWordsOf, matchSign, nextSign } from "./logs";
import { box, disc, path, text, type Shape } from "./sprite";
import { LOST, signOf } from "./traffic";

type Sign = [shapes: Shape[], meaning: string];

/** Returns the symbols and their meanings. Each symbol fits into a 22 px square around the origin. */
export function legendOf(animation: RunAnimation): Sign[] {
  const { term, committed } = logWordsOf(animation);
  const entry = (className: string): Shape[] => [box(className, -9, -8, 18, 16), text(className, 0, 0, "1")];
  const entries: Sign[] = [
    [entry("committed"), `${committed} entry of ${term} 1`],
    [entry("pending"), `not ${committed}`],
  ];
  const progress: Sign[] = [
    [[nextSign(0, 0)], "nextIndex"],
    [[matchSign(0, 0)], "matchIndex"],
  ];
  const owned: Sign = [[box("item owned", -7, -8, 14, 16, 2), text("item owned", 0, 0, "3")], "owned by the group"];
  const hasLogs = animation.hasEntries && animation.groups.last.some(({ isPlain }) => !isPlain);
  return [
    [[disc("track", 8), ["circle", { class: "left", r: 8, pathLength: 1.5, transform: "rotate(-90)" }]], "timer"],
    [signOf("request", 0), "request"],
    [signOf("entries", 0), "with entries"],
    [signOf("heartbeat", 0), "heartbeat"],
    [signOf("reply", 0), "reply"],
    [signOf("yes", 0), "yes"],
    [signOf("no", 0), "no"],
    [LOST, "lost"],
    [[path("sign", "M-5 6L-1 -6M1 6L5 -6")], "cut link"],
    ...(animation.groups.last.some(({ owns }) => owns !== undefined) ? [owned] : []),
    ...(hasLogs ? entries : []),
    ...(hasLogs && animation.hasProgress ? progress : []),
  ];
}
