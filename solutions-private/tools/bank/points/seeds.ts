/** `npm run tools -- seeds`: measures which tests catch the buggy programs, and writes each test's number of grading seeds. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { GivenUp } from "../../../../tester/base/fault";
import { kitRoot } from "../../../../tester/base/kit-root";
import { jsonFile } from "../../../../tester/base/text/json";
import { EXIT } from "../../../../tester/run/outcome";
import { format, say } from "../../commands";
import { Measurement } from "./measurement";
import { chooseSeeds, heldOut, missed, type Evidence, type SeedCounts } from "./seed-counts";
import { mutantsIn } from "./wrong-programs";

const TABLE = join(kitRoot(), "tester", "course", "grade-seeds.json");
const EVIDENCE = join(kitRoot(), "solutions-private", "evidence", "seeds.json");

/** Each protocol's budget, as a multiple of the CPU time of running every test once. */
const ROUNDS: Readonly<Record<string, number>> = { raft: 2.3, vr: 2.2, px: 2.4 };

/** Minimum seed counts for tests that must catch a fake. They are set by hand, because the measurements cover only mutants. */
const AT_LEAST: Readonly<Record<string, number>> = { "2c/partitioned-pair-crashes": 6 };

type ByProtocol = Record<string, Evidence>;

export interface SeedsOptions {
  /** Folders of correct programs whose automatically generated mutants are also included. */
  mutated?: string[];
  /** Recomputes the seed counts from the stored evidence without running anything. */
  choose?: boolean;
  jobs: number;
}

export function storedEvidence(): ByProtocol {
  return JSON.parse(readFileSync(EVIDENCE, "utf8")) as ByProtocol;
}

export function tableOf(evidence: ByProtocol): SeedCounts {
  const counts = Object.entries(evidence).map(([protocol, each]) => chooseSeeds(each, ROUNDS[protocol]));
  const chosen = counts.flatMap((each) => Object.entries(each));
  return Object.fromEntries(chosen.map(([test, seeds]) => [test, Math.max(seeds, AT_LEAST[test] ?? 0)]));
}

/** Measures all protocols. Returns undefined after an interrupt. */
async function measure({ mutated = [], jobs }: SeedsOptions): Promise<ByProtocol | undefined> {
  const mutants = mutated.flatMap(mutantsIn);
  const measurement = new Measurement(jobs);
  const evidence: ByProtocol = {};
  try {
    for (const protocol of Object.keys(ROUNDS)) evidence[protocol] = await measurement.evidenceOf(protocol, mutants);
    return evidence;
  } catch (error) {
    if (error instanceof GivenUp) return undefined;
    throw error;
  } finally {
    measurement.close();
  }
}

function summaryOf(protocol: string, evidence: Evidence, table: SeedCounts): string[] {
  const programs = Object.entries(evidence.programs);
  const runs = Object.keys(evidence.cpuMs).reduce((sum, test) => sum + table[test], 0);
  const [known, unseen] = [missed(Object.values(evidence.programs), table), heldOut(evidence, ROUNDS[protocol])];
  return [
    `${protocol}: ${runs} runs, chosen with ${programs.length} buggy programs.`,
    `  A grade misses about ${known.toFixed(1)} of the programs that any run has caught (${unseen.toFixed(1)} in cross-validation).`,
    ...programs.flatMap(([name, chances]) => (Object.keys(chances).length === 0 ? `  No run has caught ${name}.` : [])),
  ];
}

export async function chooseSeedCounts(options: SeedsOptions): Promise<number> {
  const evidence = options.choose === true ? storedEvidence() : await measure(options);
  if (evidence === undefined) {
    process.stderr.write("Not finished. Run the same command to resume.\n");
    return EXIT.unknown;
  }
  const table = tableOf(evidence);
  writeFileSync(TABLE, jsonFile(table));
  // Write compact JSON, because the formatter keeps an object on one line only if it is on one line already.
  writeFileSync(EVIDENCE, JSON.stringify(evidence));
  say(...Object.entries(evidence).flatMap(([protocol, each]) => summaryOf(protocol, each, table)));
  return format(TABLE, EVIDENCE);
}
