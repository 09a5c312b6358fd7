/** `raftlab progress`: shows the points of all lab parts, based on each test's latest result. */
import { unique } from "../../base/lists";
import { alignRight, joinShown, line, padded, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { counted } from "../../base/text/counted";
import { KitGap } from "../../base/fault";
import { EXIT } from "../../run/outcome";
import { protocolOf } from "../../protocols/protocols";
import {
  defaultLabs,
  defaultProtocol,
  labNames,
  labPart,
  labsAbout,
  mainProtocol,
  hiddenTestPoints,
  protocolOfLab,
  scenariosOf,
} from "../../course/registry";
import { whyNotInEdition, editionLabNumbers } from "../../course/editions";
import { hiddenLines, HOW_TO_MEASURE } from "../../report/terminal/summary";
import { labName, labTitle, type LabNumbers } from "../../report/terminal/test-lines";
import { isMeasured, scoreLab, type LabScore } from "../../report/lab-scores";
import type { Paint } from "../../report/terminal/paint";
import { chooseProtocol, labsFor } from "../choose";
import { resolveProtocol } from "../choose-protocol";
import { detectEdition, labsInEdition } from "../course-numbers";
import { resolveSubmission, starterFor } from "../submission";
import { latestResults, storedScore } from "../latest-results";
import { CurrentPrograms } from "../student-suite/current-programs";
import { rehearsalOffer } from "../rehearsal-offer";
import { paintOfOutput, say, sayWrapped } from "../say";
import { isRounding } from "../../score/scale";

/** The width of a progress bar, in columns. */
const BAR_WIDTH = 20;

interface ProgressRow {
  lab: string;
  earned: number;
  /** The available points, excluding hidden tests. */
  points: number;
  failed: number;
  /** The number of tests that reached unwritten code. */
  notStarted: number;
  /** Notes for a lab part that loses more than the points of its failed tests, such as "2 deductions". */
  deducted: Shown[];
  isRun: boolean;
  /**
   * Set if the points aren't final, because runs that could change them haven't been made. The row then shows how many
   * tests passed instead of points.
   */
  tests: { passed: number; all: number } | undefined;
  /**
   * Whether any of the lab part's results come from an older version of the code. Editing a comment in TypeScript
   * usually doesn't make a new version.
   */
  isOld: boolean;
}

function describeDeductions({ deductions }: LabScore): Shown[] {
  const { length } = deductions.filter((each) => !isRounding(each));
  return length === 0 ? [] : [line`${counted(length, "deduction")}`];
}

async function buildRow(
  lab: string,
  folder: string,
  protocol: string,
  programs: CurrentPrograms,
): Promise<ProgressRow> {
  const latest = latestResults(folder);
  const results = scenariosOf(lab).map(({ name, points }) => ({ points, latest: latest[`${lab}/${name}`] }));
  const withResults = results.filter((each) => each.latest !== undefined);
  const notStarted = withResults.filter((each) => each.latest.verdict === "not-started").length;
  // `keepsPoints` marks a test in which only an extra run with more faults failed. It still counts as passed.
  const passed = withResults.filter((each) => each.latest.verdict === "pass" || each.latest.keepsPoints).length;
  const score = scoreLab(
    lab,
    withResults.map((each) => storedScore(each.latest, each.points)),
  );
  return {
    lab,
    points: score.points,
    earned: score.earned,
    tests: isMeasured(score) || withResults.length === 0 ? undefined : { passed, all: results.length },
    failed: withResults.filter((each) => each.latest.verdict === "fail" && !each.latest.keepsPoints).length,
    deducted: describeDeductions(score),
    notStarted,
    isRun: withResults.length > 0,
    isOld: !(await programs.haveRun(
      withResults.map((each) => each.latest),
      folder,
      labPart(lab).role,
      protocol,
    )),
  };
}

function formatRow(
  { lab, earned, points, failed, notStarted, deducted, isRun, tests, isOld }: ProgressRow,
  digits: number,
  paint: Paint,
): Shown {
  const { title } = labPart(lab);
  const filledWidth = Math.floor(
    tests === undefined ? (earned * BAR_WIDTH) / (points || 1) : (tests.passed * BAR_WIDTH) / tests.all,
  );
  const bar = shown(`[${"=".repeat(filledWidth)}${" ".repeat(BAR_WIDTH - filledWidth)}]`);
  const states = [
    ...(isRun ? [] : [line`not run`]),
    ...(tests === undefined ? [] : [line`${tests.passed} of ${tests.all} passed`]),
    ...(failed > 0 ? [line`${counted(failed, "test")} failed`] : []),
    ...deducted,
    ...(notStarted > 0 ? [line`${counted(notStarted, "test")} not started`] : []),
    ...(isOld ? [line`older code`] : []),
  ];
  const state = states.length === 0 ? "" : line`: ${joinShown(states, ", ")}`;
  const painter = earned === points ? paint.good : paint.doubt;
  return line`${padded(labName(lab), 5)}${painter(bar)} ${alignRight(tests === undefined ? earned : line`-`, digits)}  ${shownLine(title)}${state}`;
}

function isDone({ earned, points, tests }: ProgressRow): boolean {
  return earned === points && tests === undefined;
}

function formatNextStep(
  rows: readonly ProgressRow[],
  protocol: string | undefined,
  numbers: LabNumbers | undefined,
): Shown {
  const next = rows.find((row) => !isDone(row));
  if (next === undefined) return line`All labs pass on the seeds that you have run.`;
  const name = shownLine(next.lab);
  const isOther = protocol !== undefined && protocol !== protocolOfLab(next.lab);
  const variable = isOther ? line` PROTOCOL=${shownLine(protocol)}` : "";
  // `numbers` is set for a student of another course, and has that course's numbers for our lab parts.
  if (numbers !== undefined) return line`Next: ${labTitle(next.lab, numbers)}. Read your course's handout.`;
  const isFirst = next.lab === defaultLabs()[0] && !isOther;
  return line`Next: make ${isFirst ? line`watch` : line`test-${name}${variable}`}. What to build: labs/${name}/README.md`;
}

/** In a handout without Raft, the services come after the protocol that they run on. */
function labsInOrder(): readonly string[] {
  return mainProtocol() === defaultProtocol() ? labNames() : unique([...defaultLabs(), ...labNames()]);
}

export async function progress({ impl, protocol: named }: { impl: string; protocol?: string }): Promise<number> {
  const requestedProtocol = chooseProtocol(named);
  const protocolIn = (lab: string): string => resolveProtocol([lab], { impl, protocol: requestedProtocol });
  const submissionFolder = resolveSubmission(impl, requestedProtocol);
  const paint = paintOfOutput();
  // A submission in another language may be written for an edition of another course, which has only some of our lab
  // parts.
  const edition = detectEdition(submissionFolder);
  const defaultLabList = edition === undefined ? labsInOrder() : labsAbout(defaultProtocol());
  const requestedLabs = requestedProtocol === undefined ? defaultLabList : labsFor(requestedProtocol);
  const labs = labsInEdition(edition, requestedLabs);
  if (labs.length === 0 && requestedLabs.length > 0) throw new KitGap(whyNotInEdition(edition, requestedLabs[0]));
  const programs = new CurrentPrograms();
  const allRows = await Promise.all(
    labs.map((lab) => {
      // Each protocol has its own starter, so the default folder depends on the lab part.
      const starter = starterFor(impl, protocolIn(lab));
      const folder = starter === impl ? submissionFolder : starter;
      return buildRow(lab, folder, protocolIn(lab), programs);
    }),
  );
  // A course may skip the elective parts, so they appear only once they have been run.
  const rows = allRows.filter(({ lab, isRun }) => isRun || !labPart(lab).isElective || defaultLabs().includes(lab));
  const digits = Math.max(3, ...rows.map(({ earned }) => String(earned).length));
  const protocols = unique(labs.map(protocolIn));
  const lines = protocols.flatMap((protocol) => {
    const protocolLines = rows
      .filter(({ lab }) => protocolIn(lab) === protocol)
      .map((row) => formatRow(row, digits, paint));
    return protocols.length === 1
      ? protocolLines
      : [paint.strong(shownLine(protocolOf(protocol).title ?? protocol)), ...protocolLines];
  });
  const hidden = rows.flatMap(({ lab }) => hiddenLines(lab, hiddenTestPoints(lab)));
  const advice = rows.some(({ tests }) => tests !== undefined) ? [HOW_TO_MEASURE] : [];
  sayWrapped(paragraph([...lines, line``, ...hidden, ...advice]));
  const lastDone = rows.findLast(isDone);
  if (lastDone !== undefined) say(rehearsalOffer([lastDone.lab], impl, requestedProtocol));
  sayWrapped(formatNextStep(rows, requestedProtocol, editionLabNumbers(edition)));
  return EXIT.pass;
}
