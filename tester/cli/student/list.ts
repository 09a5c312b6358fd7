/** `raftlab list`: lists the tests with their points and seeds. */
import { unique } from "../../base/lists";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { wrapHanging } from "../../report/terminal/wrap";
import { labTitle } from "../../report/terminal/test-lines";
import { allLabsAbout, defaultProtocol, labNames, scenariosOf, testsOutsideScope } from "../../course/registry";
import { chooseScenarios, fullName, type ListedScenario } from "../../course/choose-tests";
import { endsAtGoals, seedCountOf, type Tier } from "../../course/tiers";
import { editionLabNumbers } from "../../course/editions";
import { alignRight, joinShown, line, padded, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { checkLabsSupported, detectEdition, labsInEdition } from "../course-numbers";
import { say, sayWrapped, widthOfOutput } from "../say";
import { checkExists } from "../submission";

/** The maximum width of the column of names. A longer name gets its own line. */
const NAME_MAX = 34;

const LEGEND = line`Seeds: by default/when graded. 1+ means one seed, and more if the run misses the test's goal.`;

function formatNumbers(points: Shown | number, servers: Shown | number, seeds: Shown): Shown {
  return joinShown([alignRight(points, 7), alignRight(servers, 8), alignRight(seeds, 6)], "");
}

function formatSeedCount(test: ListedScenario, tier: Tier): Shown {
  return endsAtGoals(test, tier) ? line`1+` : line`${seedCountOf(test, tier)}`;
}

function formatTable(scenarios: readonly ListedScenario[], width: number): Shown[] {
  const names = scenarios.map((each) => fullName(each).length);
  const column = Math.max(...names.filter((length) => length <= NAME_MAX));
  const row = (name: Shown, values: Shown, title: Shown): Shown => {
    const isLong = name.length > column;
    const before = line`${padded(isLong ? line`` : name, column)}${values}  `;
    const rest = wrapHanging(line`${before}${title}`, width, before.length);
    return isLong ? paragraph([name, rest]) : rest;
  };
  const rows = scenarios.map((each) => {
    const seeds = line`${formatSeedCount(each, "quick")}/${formatSeedCount(each, "grade")}`;
    const title = each.beyond === undefined ? each.title : `${each.title}. Beyond your course: ${each.beyond}`;
    return row(shownLine(fullName(each)), formatNumbers(each.points, each.servers, seeds), shownLine(title));
  });
  return [row(line`test`, formatNumbers(line`points`, line`servers`, line`seeds`), line`title`), ...rows];
}

export function list(selectors: readonly string[], { impl = DEFAULT_IMPL }: { impl?: string }): number {
  // Check only a folder that the user chose: listing the tests doesn't need the default starter folder.
  if (impl !== DEFAULT_IMPL) checkExists(impl);
  // A submission in another language may be written for an edition of another course, which has only some of our lab
  // parts.
  const edition = detectEdition(impl);
  if (edition !== undefined) checkLabsSupported(selectors, impl, edition);
  const all = edition === undefined ? labNames() : allLabsAbout(defaultProtocol());
  const chosen = chooseScenarios(selectors.length === 0 ? labsInEdition(edition, all) : selectors);
  const width = widthOfOutput();
  for (const [i, [lab, labTests]] of [...Map.groupBy(chosen, (each) => each.lab)].entries()) {
    if (i > 0) say(line``);
    if (edition !== undefined) say(labTitle(lab, editionLabNumbers(edition)));
    const isWhole = scenariosOf(lab).every((each) => labTests.includes(each));
    for (const each of formatTable(unique([...labTests, ...(isWhole ? testsOutsideScope(lab) : [])]), width)) say(each);
  }
  sayWrapped(line`\n${LEGEND}`);
  // `untaken` is a message that lists that course's unsupported labs.
  if (edition !== undefined && selectors.length === 0) sayWrapped(line`\n${shown(edition.untaken)}`);
  return 0;
}
