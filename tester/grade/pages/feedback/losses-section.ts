/**
 * The cards of a student's page: one for each mistake, with its cost, and one for the warnings that cost nothing. Each
 * mistake is a `Loss`: either the failed tests that have one cause, or the lab parts that weren't tested for one
 * reason.
 */
import { unique } from "../../../base/lists";
import { counted } from "../../../base/text/counted";
import { escape, escapeLines, isolate } from "../../../report/markup";
import { problemLine } from "../../../report/problems";
import { roundPoints } from "../../../score/round-points";
import type { Grade, LabGrade } from "../../result";
import { extraRunName } from "../../extra-runs";
import { ownPath } from "../../own-paths";
import { HIDDEN_TOKEN } from "../../hidden";
import type { GradeSheet } from "../../sheet";
import { easiestToStudy, explainTests, type Explanation, type FailedTestOptions } from "./failed-tests";
import { groupLosses, type FailedTests, type Loss, type UntestedLabs } from "./losses";
import type { LinksTo } from "./points-table";
import { labAnchor, labsInWords, pointsInWords } from "./words";
import { section, replayMarkup } from "../markup";
import { distinctWarnings } from "../../../run/outcome";

interface Card extends Explanation {
  loss: Loss;
  /** Such as `Mistake 2`. */
  name: string;
}

/** Returns the cards as markup, the best-explained one first. */
export function lossCards(
  grade: Grade,
  sheet: GradeSheet,
  options: FailedTestOptions,
): { cards: string[]; linksTo: LinksTo } {
  const cards = bestExplainedFirst(groupLosses(grade.labs, sheet), options).map((loss, i): Card => {
    const explained = loss.kind === "tests" ? explainTests(loss, options) : explainLabs(loss, options.folder);
    return { ...explained, loss, name: `${explained.isDiagnosed ? "Mistake" : "Failure"} ${i + 1}` };
  });
  const linksTo: LinksTo = (lab, tests) => {
    // Without tests, look once for the card about the whole lab part.
    const own = (tests ?? [undefined]).flatMap((test) => cards.find(({ loss }) => isAbout(loss, lab, test)) ?? []);
    return unique(own)
      .map(({ anchor, name }) => `<a href="#${escape(anchor)}">${name}</a>`)
      .join(", ");
  };
  return { cards: cards.map((card) => cardMarkup(card, grade.labs.length > 1)), linksTo };
}

function isAbout(loss: Loss, lab: string, test: string | undefined): boolean {
  if (loss.kind === "labs") return loss.labs.some((each) => each.lab === lab);
  return loss.lab.lab === lab && loss.tests.some(({ scenario }) => scenario === test);
}

/**
 * Moves the best-explained failed test's loss to the front. Only a public test that has points and a stored failure
 * qualifies. The other losses keep their order.
 */
function bestExplainedFirst(losses: readonly Loss[], options: FailedTestOptions): Loss[] {
  const groups = losses.filter((loss) => loss.kind === "tests");
  const best = easiestToStudy(
    groups
      .flatMap(({ tests }) => tests)
      .filter(({ points, failure, hidden }) => points > 0 && failure !== undefined && !hidden),
    options,
  );
  return unique([...groups.filter(({ tests }) => tests.includes(best)), ...losses]);
}

function cardMarkup({ loss, name, anchor, headline, body }: Card, namesLab: boolean): string {
  const where =
    loss.kind === "labs" ? "" : `in ${testsInWords(loss)}${namesLab ? ` of ${labsInWords([loss.lab])}` : ""}`;
  const cost = loss.kind === "labs" ? costInWords(loss.cost) : costOfTests(loss);
  return `<article id="${escape(anchor)}" class="card">
<p class="origin"><span class="tag fail">✕ ${name}</span> <small>${escape(where)}</small> <b class="end">${cost}</b></p>
<h2>${isolate(headline)}</h2>
${body.join("\n")}
</article>`;
}

function testsInWords({ tests }: FailedTests): string {
  if (tests.length === 1) return extraRunName(tests[0]) ?? `“${tests[0].title}”`;
  return counted(tests.length, tests.every(extraRunName) ? "extra run" : "test");
}

function costInWords(cost: number): string {
  if (cost === 0) return "costs nothing";
  return roundPoints(cost) === 0 ? "costs less than 0.01 points" : `costs ${pointsInWords(cost)}`;
}

function costOfTests({ cost, part, tests, sharesDeduction }: FailedTests): string {
  if (cost === 0 && tests.every(({ points }) => points === 0)) return "worth 0 points, so it costs nothing";
  if (part.certainty !== "final")
    return roundPoints(cost) === 0 ? "cost not known yet" : `costs at least ${pointsInWords(cost)}`;
  return cost === 0 && sharesDeduction ? "costs nothing more" : costInWords(cost);
}

function explainLabs({ labs }: UntestedLabs, folder: string): Explanation {
  const [{ lab, status, because = "", problems }] = labs;
  const what = `${labs.length === 1 ? "was" : "were"} ${status === "rejected" ? "rejected" : "not run"}`;
  const same = labs.length > 1 && status === "not-run" ? "The reason is the same for each: " : "";
  const lines = problems.map((each) => problemLine({ ...each, file: each.file && ownPath(folder, each.file) }));
  const errors = problems.length === 0 ? [] : [`<pre>${escapeLines(lines.join("\n"))}</pre>`];
  return {
    anchor: labAnchor(lab),
    headline: `${labsInWords(labs)} ${what}.`,
    isDiagnosed: problems.length > 0,
    body: [`<p>${same}${isolate(because)}</p>`, ...errors],
  };
}

export function warningsSection(labs: readonly LabGrade[], impl: string, folder: string): string[] {
  const all = labs.flatMap((lab) =>
    lab.tests.flatMap(({ warnings = [] }) => warnings).map((warning) => ({ ...warning, part: labsInWords([lab]) })),
  );
  const replayableFirst = all.toSorted((a, b) => Number(a.token === HIDDEN_TOKEN) - Number(b.token === HIDDEN_TOKEN));
  const items = distinctWarnings(replayableFirst).map(({ part, file, line, text, token }) => {
    const place = file === undefined ? escape(part) : `<code>${escape(`${ownPath(folder, file)}:${line}`)}</code>`;
    const replay = token === HIDDEN_TOKEN ? "Your course withholds this run." : `Replay: ${replayMarkup(token, impl)}`;
    return `<p>${place}: ${isolate(text)}<br>${replay}</p>`;
  });
  return items.length === 0 ? [] : [section("warnings", "Warnings", "<p>These cost no points.</p>", ...items)];
}
