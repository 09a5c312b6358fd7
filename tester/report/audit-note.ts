/**
 * Writes the sentence that tells a student that a failed run was an audit, and which faults it had. An audit is an
 * extra run that replays a passing run up to some event, and then injects new faults.
 */
import { line, listed, shown, type Shown } from "../base/text/shown";
import { findScenario } from "../course/registry";
import type { Scenario } from "../course/scenario";
import { nameOf, formatSeconds } from "../engine/trace/event";
import { THREAD } from "../engine/trace/stalls";
import { storyNamed } from "../extra-runs/audits/stories/library";
import type { RunOutcome } from "../run/outcome";
import { findAudit, type Audit } from "./audit";

/**
 * "This is an extra run: from 1.200 s, the tester let only S0 and S1 continue."
 *
 * Returns undefined for a run that isn't an audit, or that failed before its audit began.
 */
export function describeAudit(run: RunOutcome): Shown | undefined {
  const audit = findAudit(run);
  if (audit === undefined) return undefined;
  const test = findScenario(run.lab, run.scenario);
  const from = run.auditedAtUs === undefined ? "" : line`from ${formatSeconds(run.auditedAtUs)}, `;
  // The outcome of a killed process counts no servers, so all its nodes are taken for servers.
  const servers = listed(audit.servers.map((id) => nameOf(id, run.stats.servers || Infinity)));
  const action = audit.kind === "stories" ? describeStories(audit, test) : describeOutage(audit, servers, test);
  return line`This is an extra run: ${from}the tester ${action}.`;
}

/** "let only S0 and S1 continue" */
function describeOutage({ kind, hasPowerCut }: Audit, servers: Shown, test: Scenario | undefined): Shown {
  if (test?.groups !== undefined) return line`cut power to one group and restarted ${servers}`;
  if (kind === "powerCut") return line`cut power to all servers and restarted ${servers} first`;
  return line`let only ${servers} continue${hasPowerCut ? ", and later cut power to all servers" : ""}`;
}

/**
 * "…, and later cut the power, as far as the run allowed". Only the last two faults fit into the sentence. It hedges,
 * because a story is only a plan, and a server may not have behaved as the plan needs.
 */
function describeStories({ stories, hasPowerCut }: Audit, test: Scenario | undefined): Shown {
  const actions = stories.map((name) => summarizeStory(name, test));
  if (hasPowerCut) actions.push("cut the power");
  const others = actions.length > 2 ? ", among other faults" : "";
  return shown(`${actions.slice(-2).join(", and later ")}${others}, as far as the run allowed`);
}

/** Each story has a summary that follows "the tester". Two stories act differently in some tests. */
function summarizeStory(name: string, test: Scenario | undefined): string {
  const hasGroups = test?.groups !== undefined;
  const racesRequests = test?.abilities?.race !== undefined;
  if (name === "loss" && hasGroups) return "cut power to one group and restarted a bare majority first";
  if (name === "stalls" && racesRequests) return `sent overlapping requests while it could delay ${THREAD}s`;
  return storyNamed(name).summary;
}
