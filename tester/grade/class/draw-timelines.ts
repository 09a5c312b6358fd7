/** Draws the timelines of a class's failed runs, and reports the outcome. */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { counted } from "../../base/text/counted";
import { showName } from "../../submission/file-name";
import { makeTimelines, type TimelineContext } from "../pages/make-timelines";
import { missingTimelines, type WantedTimeline } from "../pages/timelines";
import { fixed, line, shown, shownLine, type Shown } from "../../base/text/shown";
import { EXIT } from "../../run/outcome";
import { pageParts } from "../../report/page-parts";
import type { Listener } from "../listener";

export async function drawTimelines(
  wanted: readonly WantedTimeline[],
  {
    out,
    listener,
    ...context
  }: { out: string; listener: Listener } & Pick<TimelineContext, "atOnce" | "confinement" | "signal">,
): Promise<number> {
  const missing = missingTimelines(wanted, out);
  const progress = listener.progress("timelines");
  let count = 0;
  const done = (): void => progress.update(++count, missing.length);
  const parts = pageParts("timeline-page");
  const missed = await makeTimelines(missing, { ...context, folder: out, parts, done });
  progress.clear();
  const made = wanted.length - missingTimelines(wanted, out).length;
  const drawn = wanted.filter(({ file }) => existsSync(join(out, file))).length;
  if (wanted.some(({ isCodeOnly }) => !isCodeOnly)) listener.result(summary(drawn, wanted, out));
  if (drawn < made)
    listener.note(
      line`${counted(made - drawn, "run is", "runs are")} too long to draw. A replay with --html draws one.`,
    );
  for (const { wanted, fault } of missed) {
    const what = line`${shownLine(wanted.token)} of ${showName(wanted.submission)}`;
    if (fault === undefined && !wanted.isCodeOnly)
      listener.note(line`There is no timeline for ${what}, because the run didn't fail in the same way again.`);
  }
  const faults = new Set(missed.flatMap(({ fault }) => fault ?? []));
  for (const fault of faults) listener.note(line`raftlab: ${shown(fault)}`);
  const isWhole = made + missed.length === wanted.length && faults.size === 0;
  if (!isWhole) listener.note(line`Stopped before all timelines were drawn. Run the same command to continue.`);
  return faults.size > 0 ? EXIT.testerError : isWhole ? EXIT.pass : EXIT.unknown;
}

function summary(drawn: number, wanted: readonly WantedTimeline[], out: string): Shown {
  const sizeOf = (file: string): number => statSync(join(out, file), { throwIfNoEntry: false })?.size ?? 0;
  const bytes = wanted.reduce((sum, { file }) => sum + sizeOf(file), 0);
  const size = fixed(bytes / 1_048_576, 1);
  return line`${drawn} of ${counted(wanted.length, "timeline")} drawn, ${size} MB: ${shownLine(join(out, "report.html"))}`;
}
