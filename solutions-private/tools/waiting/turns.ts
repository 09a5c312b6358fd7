/** Measures how many turns the kit simulates in a second of CPU time. */
import { mkdtempSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { sumBy } from "../../../tester/base/sum";
import { REFERENCE } from "../../programs/bank";
import { workOf } from "../budgets/work";
import { finished, raftlab } from "../timer";
import type { Bench, Figure } from "./figure";
import { runsCpuS } from "./grading";
import { written } from "./programs";

const LAB_2 = ["2a", "2b", "2c", "2d"];
const BASELINE_CPU_S = 10;

/** Runs `SCRIPT CPU_SECONDS FOLDER`, which must print its CPU time and its turns, as in `10.0 s … 757330 turns`. */
async function baselineRate(script: string, impl: string, kit: string): Promise<number> {
  const node = ["env", `NODE_PATH=${join(kit, "node_modules")}`, process.execPath, "--single-threaded"];
  const result = /([\d.]+) s .* (\d+) turns/;
  const { text } = await finished([...node, resolve(script), String(BASELINE_CPU_S), impl], kit, result);
  const [, seconds, turns] = result.exec(text)!;
  return Number(turns) / Number(seconds);
}

/** Grades Lab 2 in one child process. The turns are counted in a second pass, which has the same runs. */
export async function* turnsASecond({ kits: [, kit], scratch, ...bench }: Bench): AsyncGenerator<Figure> {
  const impl = written(scratch, bench.impl ?? REFERENCE);
  const out = mkdtempSync(join(scratch, "grades-"));
  const options = ["--out", out, "--labs", LAB_2.join(), "--jobs", "1", "--salt", "none"];
  await finished(raftlab("grade", dirname(impl), ...options), kit);
  const work = [];
  for (const lab of LAB_2) work.push(await workOf(impl, lab));
  const own = sumBy(work, ({ turns }) => turns) / runsCpuS(out);
  const other = bench.baseline === undefined ? undefined : await baselineRate(bench.baseline, impl, kit);
  const note = other === undefined ? 'to compare, set ARGS="--baseline FILE"' : "against the baseline";
  yield { what: "turns per CPU second, in Lab 2", unit: "turns", values: [other ?? NaN, own], note };
}
