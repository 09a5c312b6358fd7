/** `raftlab search`: looks for failures for as long as you like, and goes on where it stopped. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { BUILT } from "../../base/outputs";
import { GuidedSearch, walksOf, type Knowledge, type Story } from "../../search/guided-search";
import { writeWholeFile } from "../../base/whole-file";
import { projectRoot } from "../../base/kit-root";
import { accountFor } from "../../explain/account";
import { failureText } from "../../report/failure";
import { progressOn } from "../../report/terminal/progress";
import { GivenUp } from "../../base/fault";
import { kitIdentity } from "../../run/kit-identity";
import type { RunReply } from "../../run/child/child-messages";
import { EXIT } from "../../run/outcome";
import { Pool } from "../../run/child/pool";
import { labPart, scenariosOf } from "../../course/registry";
import { unseenText, type Thoroughness } from "../../run/thoroughness";
import type { RunName } from "../../course/token";
import { Randomness } from "../../engine/sim/random";
import { line, shownLines } from "../../base/text/shown";
import { protocolFor } from "../choose";
import { chooseScenarios, type Scenario } from "../../course/choose-tests";
import { chooseJobs } from "../../run/jobs";
import { compiledFor } from "../compiled-program";
import { interruptSignal } from "../interrupt";
import { writeAsked } from "../output";
import { paintOfOutput, say } from "../say";
import { submissionFolder, type SubmissionAsked } from "../submission";
import { UsageError } from "../../base/usage-error";
import { jsonFile } from "../../base/text/json";

/** Options of `raftlab search`, as typed. */
export interface SearchOptions extends SubmissionAsked {
  minutes: string;
  jobs?: string;
  fresh?: boolean;
  json?: string;
}

/** Runs that are drawn at a time: what they show counts for those after them, so the search is the same however many run at once. */
const BATCH = 16;

/** What a search came to. */
interface Searched extends Thoroughness {
  failed?: RunReply | undefined;
  unknown: number;
}

/** @returns the exit code */
export async function search(names: readonly string[], options: SearchOptions): Promise<number> {
  const minutes = Number(options.minutes);
  if (!(minutes > 0)) throw new UsageError(`--minutes takes a number above 0, not "${options.minutes}".`);
  const chosen = chooseScenarios(names);
  const protocol = protocolFor(chosen);
  const roles = new Set(chosen.map(({ lab }) => labPart(lab).role));
  if (roles.size > 1) throw new UsageError("Name lab parts of Raft or of the key/value service, not of both.");
  const impl = submissionFolder(options, protocol);
  const program = await compiledFor(chosen[0].lab, impl, protocol);
  if (program === undefined) return EXIT.fail;
  const pool = new Pool(program, chooseJobs(options.jobs));
  interruptSignal().addEventListener("abort", () => pool.close());
  const kept = new KeptSearch(`${program.hash.slice(0, 12)}-${[...new Set(names)].join("+").replace(/\W/g, "-")}`);
  const searched = await searchFor(minutes * 60_000, chosen, pool, options.fresh ? undefined : kept.read(), kept);
  pool.close();
  if (searched.failed !== undefined) {
    const { outcome, trace } = searched.failed;
    say(line`${failureText(accountFor(outcome, trace), { impl, paint: paintOfOutput() })}\n`);
  }
  say(shownLines(summaryOf(searched)));
  const { failed, ...figures } = searched;
  const found = failed && { token: failed.outcome.token, law: failed.outcome.violation?.law };
  if (options.json !== undefined) writeAsked(options.json, jsonFile({ format: "raftlab/search/1", ...figures, found }));
  if (failed !== undefined) return EXIT.fail;
  return searched.unknown === 0 ? EXIT.pass : EXIT.unknown;
}

async function searchFor(
  forMs: number,
  chosen: readonly Scenario[],
  pool: Pool,
  known: Knowledge | undefined,
  kept: KeptSearch,
): Promise<Searched> {
  const endsAtMs = performance.now() + forMs;
  const progress = progressOn(process.stderr, "s");
  const run = (name: RunName): Promise<RunReply> => pool.run({ ...name, trace: "unless passed", situations: true });
  const guided = new GuidedSearch(groupsOf(chosen), new Randomness(known?.runs ?? 0).stream("search"), known);
  // Each test runs once first: its failure is easier to read than a walk's.
  let names = chosen.map(({ lab, name: scenario }): RunName => ({
    lab,
    scenario,
    seed: 1 + (known?.runs ?? 0),
    edits: "",
  }));
  let [unknown, failed]: [number, RunReply | undefined] = [0, undefined];
  try {
    do {
      const replies = await Promise.all(names.map(run));
      unknown += replies.filter(({ outcome }) => outcome.verdict === "unknown").length;
      failed = replies.find(({ outcome }) => outcome.verdict === "fail" || outcome.verdict === "not-started");
      for (const [i, name] of names.entries()) guided.learn(name, replies[i].situations ?? []);
      if (failed !== undefined) break;
      names = Array.from({ length: BATCH }, guided.next.bind(guided));
      progress.update(Math.round((forMs - endsAtMs + performance.now()) / 1_000), Math.round(forMs / 1_000));
    } while (performance.now() < endsAtMs);
  } catch (error) {
    if (!(error instanceof GivenUp)) throw error;
  } finally {
    progress.clear();
    kept.write(guided.knowledge);
  }
  return { ...guided.thoroughness, unknown, failed };
}

/** The tests, and the walks of lab parts that were chosen as a whole. */
function groupsOf(chosen: readonly Scenario[]): Story[][] {
  const labs = [...new Set(chosen.map(({ lab }) => lab))];
  const walks = labs.filter((lab) => scenariosOf(lab).every((test) => chosen.includes(test))).flatMap(walksOf);
  const tests = chosen.map(({ lab, name: scenario }) => ({ lab, scenario }));
  return walks.length === 0 ? [tests] : [tests, walks];
}

/** What a search of a submission has learned, in a file, for the next time. */
class KeptSearch {
  private readonly file: string;
  private readonly kit = kitIdentity().hash;

  constructor(name: string) {
    this.file = join(projectRoot(), BUILT, "search", `${name}.json`);
  }

  read(): Knowledge | undefined {
    if (!existsSync(this.file)) return undefined;
    try {
      const { kit, ...knowledge } = JSON.parse(readFileSync(this.file, "utf8")) as Knowledge & { kit: string };
      return kit === this.kit ? knowledge : undefined;
    } catch {
      return undefined;
    }
  }

  write(knowledge: Knowledge): void {
    writeWholeFile(this.file, JSON.stringify({ kit: this.kit, ...knowledge }));
  }
}

function summaryOf({ runs, situations, once, unseen, failed }: Searched): string {
  return [
    failed === undefined ? `No violation in ${runs} runs.` : `The search ended after ${runs} runs.`,
    `The runs met ${situations} situations, ${once} of them only once.`,
    `So about ${unseenText(unseen)} of the situations that a further run meets are new.`,
  ].join("\n");
}
