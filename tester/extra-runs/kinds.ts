/** The kinds of extra runs. This is the one file through which run/ plays them. */
import { formatToken } from "../course/scenario";
import { parseEdits } from "../engine/trace/edit";
import { Edits } from "../engine/trace/edits";
import type { RunArguments } from "../run/run-options";
import { Simulation } from "../run/simulation";
import { planAudit, planRestart, planStalls } from "./audits/plan";
import type { ExtraPlan, Kind } from "./kind";
import { planMonitoring } from "./monitoring";
import { planOvertime } from "./overtime";
import { planSteps } from "./steps/plan";
import { whyUnrepeatable } from "./versions";
import { planWalk } from "./walks/plan";

/** A run may be of several kinds, such as an audit of a walk. Each builds on the plan of those before it. */
const KINDS: readonly Kind[] = [planSteps, planWalk, planAudit, planRestart, planStalls, planOvertime, planMonitoring];

/** A simulation that has ended. */
export type Played = Simulation<ExtraPlan>;

/** Plans a run from its edits and its options, and plays it. */
export async function simulate(...[loaded, scenario, seed, edits, options = {}]: RunArguments): Promise<Played> {
  options.begins?.(edits);
  const { program } = loaded;
  const edited = new Edits(parseEdits(edits));
  const token = formatToken(scenario, { protocol: program.protocol, seed, edits });
  let plan: ExtraPlan = { scenario, edited, excuses: [], refusal: whyUnrepeatable(scenario.name, edited.all, token) };
  for (const kind of KINDS) plan = kind(plan, options, program);
  return new Simulation(loaded, plan, seed, edits, options).play();
}
