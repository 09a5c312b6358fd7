/** `npm run tools -- frames`: measures how often the code frames of a failure show the mistake. */
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { writeWholeFile } from "../../../tester/base/whole-file";
import { EXIT } from "../../../tester/run/outcome";
import type { ScenarioResult } from "../../../tester/run/result";
import { RESULTS, say } from "../commands";
import { runCampaign } from "../campaign";
import { keepFirstFailure } from "./first-failure";
import { mistakesIn, PROGRAMS, type Mistake } from "./mistakes";
import { neededPatterns, scoreFrames, VERDICTS, type Scored } from "./score";

export interface FramesOptions {
  jobs: number;
  fresh?: boolean | undefined;
  patterns?: boolean | undefined;
}

/** The mistakes that the first seeds miss, so they have no screen. Every other one must fail. */
const MISSED = ["classes/commit-not-capped-by-new-entries", "go-timers/commits-old-terms"];

function table(heading: string, scored: readonly Scored[], keyOf: (each: Scored) => string): string[] {
  const row = (name: string, cells: readonly (string | number)[]): string =>
    name.padEnd(40) + cells.map((cell) => String(cell).padStart(9)).join("");
  const rows = [...Map.groupBy(scored, keyOf)].map(([name, group]) => {
    const counts = VERDICTS.map((verdict) => group.filter((each) => each.verdict === verdict).length);
    return row(name, [...counts, `${Math.round((100 * counts[0]) / group.length)} %`]);
  });
  return ["", row(heading, [...VERDICTS, "share"]), ...rows.sort()];
}

export async function measureFrames(
  given: readonly string[],
  { jobs, fresh, patterns }: FramesOptions,
): Promise<number> {
  const folders = given.length > 0 ? given : readdirSync(PROGRAMS).map((name) => join(PROGRAMS, name));
  const [runs, screens] = ["runs", "screens"].map((name) => join(kitRoot(), RESULTS, "frames", name));
  if (fresh) rmSync(runs, { recursive: true, force: true });
  const needed: string[] = [];
  let isOneLost = false;
  const measure = async (mistake: Mistake): Promise<Scored | never[]> => {
    const failure = await keepFirstFailure(mistake, runs);
    const scored = typeof failure === "string" ? undefined : scoreFrames(mistake, failure);
    const name = `${mistake.program}/${mistake.name}`;
    say(`${(scored?.verdict ?? (failure as string)).padEnd(11)}${name}${scored?.stray ? `: ${scored.stray}` : ""}`);
    isOneLost ||= scored === undefined && given.length === 0 && !MISSED.includes(name);
    if (patterns && scored?.verdict === "right") needed.push(...neededPatterns(mistake, failure as ScenarioResult));
    if (scored !== undefined) writeWholeFile(join(screens, `${name}.txt`), scored.screen);
    return scored ?? [];
  };
  const scored = (await runCampaign(folders.flatMap(mistakesIn), measure, { jobs })).flat();
  const losses = [...Map.groupBy(needed, String)].map(
    ([name, { length }]) => name.padEnd(40) + String(length).padStart(9),
  );
  say(
    ...table("first rule, fact or law", scored, ({ lead }) => lead),
    ...(patterns ? ["", "right frames that need a pattern", ...losses.sort()] : []),
    ...table("program", scored, ({ program }) => program),
    ...table("", scored, () => "all"),
    `\nThe screens are in ${RESULTS}/frames/screens.`,
  );
  return isOneLost || scored.some(({ stray }) => stray !== undefined) ? EXIT.fail : EXIT.pass;
}
