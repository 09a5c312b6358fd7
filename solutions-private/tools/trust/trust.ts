/** `make trust`: runs a resumable campaign, and writes its evidence and the trust page. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { sumBy } from "../../../tester/base/sum";
import { readText } from "../../../tester/base/read-text";
import { formatJsonFile } from "../../../tester/base/text/json";
import { interruptSignal } from "../../../tester/cli/interrupt";
import { labNames } from "../../../tester/course/registry";
import { SpareChildren } from "../../../tester/run/child/spare-children";
import { kitIdentity } from "../../../tester/run/kit-identity";
import { EXIT } from "../../../tester/run/outcome";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { frozenKit } from "../bank/frozen-kit";
import { aligned } from "../bank/matrix/table";
import type { WarmChild } from "../bank/warm-child";
import { format, RESULTS, say } from "../commands";
import { readCheckout } from "./checkout";
import {
  countRuns,
  EVIDENCE_FILE,
  POINTS_FILE,
  readEvidence,
  readPoints,
  readReportedBugs,
  readWalks,
  sumOf,
  WALKS_FILE,
  type Evidence,
  type Origin,
  type PointsEvidence,
  type WalksEvidence,
  type WalksSample,
} from "./evidence";
import { headline, README_FILE, withHeadline } from "./headline";
import { openJournals } from "./journals";
import { defectsIn, PAGE_FILE, pointsRowsOf, rowsOf, trustPage } from "./page";
import { BANK_SIZE, planFor } from "./plan";
import { figuresOf } from "./points";
import { costOf, samplesOf, spend, type SampleJournal, type TimedSample, type Sample, type Series } from "./schedule";
import { walkFiguresOf } from "./walks";

const MINUTE_MS = 60_000;

export interface TrustOptions {
  minutes: number;
  jobs: number;
  /** The name of a series. If set, no other series gets new samples. */
  only?: string;
  fresh?: boolean;
}

const JOURNALS = join(kitRoot(), RESULTS);

type Version = Omit<Origin, "day">;

function readVersion(): Version {
  return { kit: kitIdentity().hash.slice(0, 12), checkout: readCheckout(kitRoot()) };
}

function countGrades(correct: readonly Sample[], lab: string): Evidence["labs"][string] {
  const own = correct.filter((sample) => sample.lab === lab);
  return { grades: own.length, extraRuns: sumBy(own, ({ extraRuns = 0 }) => extraRuns) };
}

function evidenceIn(samples: readonly TimedSample[], origin: Origin): Evidence {
  const correct = samples.filter(({ findings }) => findings?.falseAlarm !== undefined);
  return {
    format: "raftlab/trust/2",
    ...origin,
    minutes: Math.round(costOf(samples) / MINUTE_MS),
    bank: BANK_SIZE,
    correctPrograms: new Set(correct.map(({ program }) => program)).size,
    labs: Object.fromEntries(labNames().map((lab) => [lab, countGrades(correct, lab)])),
    findings: sumOf(samples.flatMap(({ findings }) => findings ?? [])),
  };
}

interface Results {
  evidence: Evidence;
  points: PointsEvidence;
  walks: WalksEvidence;
}

function resultsIn(plan: readonly Series[], journal: SampleJournal, version: Version): Results {
  const samples = plan.flatMap((series) => samplesOf(series, journal));
  const origin = { ...version, day: new Date().toISOString().slice(0, 10) };
  return {
    evidence: evidenceIn(samples, origin),
    points: { ...origin, ...figuresOf(samples) },
    walks: { ...origin, ...walkFiguresOf(samples) },
  };
}

function show({ evidence, points, walks }: Results): void {
  say("", ...aligned([["Error", "Seen", "At most"], ...rowsOf(evidence)]));
  say("", ...aligned([["Points", "Seen", "Share"], ...pointsRowsOf(points)]));
  say(
    "",
    `${countRuns(walks)} extra runs: ${walks.charges.length} false charges, ${walks.warnings.length} false warnings`,
  );
  say("", ...defectsIn(evidence), ...walkErrorsIn(walks));
}

function walkErrorsIn({ charges, warnings }: WalksSample): string[] {
  return [...charges.map((text) => `False charge: ${text}`), ...warnings.map((text) => `False warning: ${text}`)];
}

/** Leaves a file as it is if the campaign has no samples for it. */
function writeEvidence({ evidence, points, walks }: Results): void {
  const write = (file: string, value: object): void => writeFileSync(join(kitRoot(), file), formatJsonFile(value));
  if (Object.values(evidence.findings).some(({ trials }) => trials > 0)) write(EVIDENCE_FILE, evidence);
  if (points.programs + points.fixes > 0) write(POINTS_FILE, points);
  if (walks.walks > 0) write(WALKS_FILE, walks);
}

/** Writes the page and the README's figures from the checked-in evidence. */
export function writePage(): number {
  writeFileSync(join(kitRoot(), PAGE_FILE), trustPage(readEvidence(), readPoints(), readWalks()));
  const readme = withHeadline(readText(kitRoot(), README_FILE), headline(readReportedBugs(), readWalks()));
  writeFileSync(join(kitRoot(), README_FILE), readme);
  say(`Wrote ${PAGE_FILE}, and its first figures into ${README_FILE}.`);
  return format(EVIDENCE_FILE, POINTS_FILE, WALKS_FILE, PAGE_FILE) === 0 ? EXIT.pass : EXIT.testerError;
}

export function showStatus(minutes: number): number {
  const plan = planFor(frozenKit());
  const results = resultsIn(plan, openJournals(JOURNALS, plan), readVersion());
  say(`The campaign of kit ${results.evidence.kit} has used ${results.evidence.minutes} of ${minutes} minutes.`);
  show(results);
  return EXIT.pass;
}

function tell(series: Series, { program, findings = {}, walked }: Sample, spentMs: number): void {
  const errors = [...defectsIn({ findings: sumOf([findings]) }), ...(walked ? walkErrorsIn(walked) : [])];
  say(`${(spentMs / MINUTE_MS).toFixed(1)} min  ${series.name.padEnd(8)} ${program}`, ...errors);
}

/** @returns the exit code: 1 if the campaign found a defect in the kit, 2 if it was interrupted */
export async function trust({ minutes, jobs, only, fresh = false }: TrustOptions): Promise<number> {
  const idle = { warm: [] as WarmChild[], spare: new SpareChildren(UNCONFINED) };
  const plan = planFor(frozenKit(), idle);
  // Read the version now, because the checkout may change while the campaign runs on its frozen copy.
  const version = readVersion();
  const isChosen = (name: string): boolean => only === undefined || name === only;
  const journal = openJournals(JOURNALS, plan, (name) => fresh && isChosen(name));
  const signal = interruptSignal();
  const chosen = plan.filter(({ name }) => isChosen(name));
  try {
    await spend(chosen, journal, { budgetMs: minutes * MINUTE_MS, jobs, signal, now: () => performance.now(), tell });
  } finally {
    for (const child of idle.warm) child.stop();
    idle.spare.close();
  }
  if (signal.aborted) {
    say("Stopped. Run the same command to resume.");
    return EXIT.unknown;
  }
  const results = resultsIn(plan, journal, version);
  writeEvidence(results);
  show(results);
  const hasDefect = defectsIn(results.evidence).length + results.walks.charges.length > 0;
  return Math.max(writePage(), hasDefect ? EXIT.fail : EXIT.pass);
}
