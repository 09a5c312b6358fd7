/** `make trust`: runs a resumable campaign within a time budget, and writes its evidence and the trust page. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Journal } from "../../../tester/base/journal";
import { kitRoot } from "../../../tester/base/kit-root";
import { sumBy } from "../../../tester/base/sum";
import { jsonFile } from "../../../tester/base/text/json";
import { interruptSignal } from "../../../tester/cli/interrupt";
import { labNames } from "../../../tester/course/registry";
import { builtFile, kitIdentity } from "../../../tester/run/kit-identity";
import { EXIT } from "../../../tester/run/outcome";
import { sourcesOf } from "../../programs/bank";
import { frozenKit } from "../bank/frozen-kit";
import { aligned } from "../bank/matrix/table";
import type { WarmChild } from "../bank/warm-child";
import { format, RESULTS, say } from "../commands";
import { readCheckout } from "./checkout";
import {
  EVIDENCE_FILE,
  POINTS_FILE,
  readEvidence,
  readFirstSight,
  readPoints,
  sumOf,
  type Evidence,
  type Origin,
  type PointsEvidence,
} from "./evidence";
import { defectsIn, PAGE_FILE, pointsRowsOf, rowsOf, trustPage } from "./page";
import { BANK_SIZE, planFor, PROGRAMS } from "./plan";
import { figuresOf } from "./points";
import { costOf, samplesOf, spend, type SampleJournal, type TimedSample, type Sample, type Series } from "./schedule";
import { sha256 } from "../../../tester/base/platform/sha256";

const MINUTE_MS = 60_000;

export interface TrustOptions {
  minutes: number;
  jobs: number;
  /** The name of a series. If set, no other series gets new samples. */
  only?: string;
  fresh?: boolean;
}

/**
 * Opens the journal of samples. Its header also hashes the diagnosis code and the bank, which the kit's hash doesn't
 * cover.
 */
function openSamples(isFresh: boolean): SampleJournal {
  const sources = PROGRAMS.map((program) => JSON.stringify(sourcesOf(program)));
  const lines = {
    head: { made: sha256([kitIdentity().hash, builtFile("tools.js"), ...sources]) },
    keyOf: ({ key }: TimedSample) => key,
    read: (value: unknown) => value as TimedSample | undefined,
  };
  return new Journal(join(kitRoot(), RESULTS, "trust.jsonl"), lines, isFresh);
}

type Version = Omit<Origin, "day">;

function readVersion(): Version {
  return { kit: kitIdentity().hash.slice(0, 12), checkout: readCheckout(kitRoot()) };
}

function countGrades(correct: readonly Sample[], lab: string): Evidence["labs"][string] {
  const own = correct.filter((sample) => sample.lab === lab);
  return { grades: own.length, extraRuns: sumBy(own, ({ findings }) => findings.falseCharge!.trials) };
}

function evidenceIn(plan: readonly Series[], journal: SampleJournal, version: Version): Evidence {
  const samples = plan.flatMap((series) => samplesOf(series, journal));
  const correct = samples.filter(({ findings }) => findings.falseAlarm !== undefined);
  return {
    format: "raftlab/trust/2",
    ...version,
    day: new Date().toISOString().slice(0, 10),
    minutes: Math.round(costOf(samples) / MINUTE_MS),
    bank: BANK_SIZE,
    correctPrograms: new Set(correct.map(({ program }) => program)).size,
    labs: Object.fromEntries(labNames().map((lab) => [lab, countGrades(correct, lab)])),
    findings: sumOf(samples.map(({ findings }) => findings)),
  };
}

function pointsIn(plan: readonly Series[], journal: SampleJournal, { kit, checkout, day }: Evidence): PointsEvidence {
  return { kit, checkout, day, ...figuresOf(plan.flatMap((series) => samplesOf(series, journal))) };
}

function show(evidence: Evidence, points: PointsEvidence): void {
  say("", ...aligned([["Error", "Seen", "At most"], ...rowsOf(evidence)]));
  say("", ...aligned([["Points", "Seen", "Share"], ...pointsRowsOf(points)]), "", ...defectsIn(evidence));
}

/** Writes the page from the checked-in evidence. */
export function writePage(): number {
  writeFileSync(join(kitRoot(), PAGE_FILE), trustPage(readEvidence(), readFirstSight(), readPoints()));
  say(`Wrote ${PAGE_FILE}.`);
  return format(EVIDENCE_FILE, POINTS_FILE, PAGE_FILE) === 0 ? EXIT.pass : EXIT.testerError;
}

export function showStatus(minutes: number): number {
  const plan = planFor(frozenKit(), []);
  const journal = openSamples(false);
  const evidence = evidenceIn(plan, journal, readVersion());
  say(`The campaign of kit ${evidence.kit} has used ${evidence.minutes} of ${minutes} minutes.`);
  show(evidence, pointsIn(plan, journal, evidence));
  return EXIT.pass;
}

/** @returns the exit code: 1 if the campaign found a defect in the kit, 2 if it was interrupted */
export async function trust({ minutes, jobs, only, fresh = false }: TrustOptions): Promise<number> {
  const idle: WarmChild[] = [];
  const plan = planFor(frozenKit(), idle);
  // Read the version now, because the checkout may change while the campaign runs on its frozen copy.
  const version = readVersion();
  const journal = openSamples(fresh);
  const signal = interruptSignal();
  const tell = (series: Series, sample: Sample, spentMs: number): void => {
    const time = `${(spentMs / MINUTE_MS).toFixed(1)}/${minutes} min`;
    say(`${time}  ${series.name.padEnd(8)} ${sample.program}`, ...defectsIn({ findings: sumOf([sample.findings]) }));
  };
  const chosen = plan.filter(({ name }) => only === undefined || name === only);
  try {
    await spend(chosen, journal, { budgetMs: minutes * MINUTE_MS, jobs, signal, now: () => performance.now(), tell });
  } finally {
    for (const child of idle) child.stop();
  }
  if (signal.aborted) {
    say("Stopped. Run the same command to resume.");
    return EXIT.unknown;
  }
  const evidence = evidenceIn(plan, journal, version);
  const points = pointsIn(plan, journal, evidence);
  // A campaign of a single series leaves the other file's evidence as it is.
  if (Object.values(evidence.findings).some(({ trials }) => trials > 0))
    writeFileSync(join(kitRoot(), EVIDENCE_FILE), jsonFile(evidence));
  if (points.programs + points.fixes > 0) writeFileSync(join(kitRoot(), POINTS_FILE), jsonFile(points));
  show(evidence, points);
  return Math.max(writePage(), defectsIn(evidence).length > 0 ? EXIT.fail : EXIT.pass);
}
