/** Names each student who gets a grade only because of a team's cell, and finds the teams that may be none. */
import { showName } from "../../submission/file-name";
import { TOGETHER } from "../intake/gradescope-export";
import type { HandedIn } from "../intake/handed-in";
import { fullLabelsOf, shellWord } from "./match/match";
import type { Enrolled, Enrollment } from "./roster";
import { inQuotes } from "./table/sheet";
import { type Ownership, type Teams } from "./teams";
import { isNoTeam, teamKey } from "./table/person";
import { groupBy } from "../../base/group-by";

/** `students` are the owners for whom the submission counts. */
type Counted = HandedIn & Ownership & { students: readonly Enrolled[] };

export interface TeamGrades {
  /** A sentence for each submission that gives a student a grade only because of her team. */
  shared: string[];
  /** The same sentence with an objection and advice, if the table itself makes the team doubtful. */
  doubtfulTeams: string[];
  /** The same by submission, if a table says that there is no such team. */
  withheldTeams: Map<string, string>;
}

export function teamGradesIn(all: readonly Counted[], teams: Teams, roster: Enrollment | undefined): TeamGrades {
  const found: TeamGrades = { shared: [], doubtfulTeams: [], withheldTeams: new Map() };
  if (roster === undefined) return found;
  const contradictionOf = contradictionFinder(roster);
  const counts = groupBy(
    all.flatMap(({ students }) => students),
    (student) => student,
  );
  for (const each of all) {
    const [team, other] = teams.teamsOf(each.authors);
    const named = namedAuthorsOf(each, team);
    const others = each.students.filter((student) => !named.includes(student));
    if (team === undefined || other !== undefined || others.length === 0) continue;
    const source = named.length === 0 ? `the submission ${showName(each.name)}` : fullLabelsOf(named);
    const contradiction = teams.hasRemark(team) ? "that cell is a remark, not a team's name" : contradictionOf(team);
    const isWithheld = contradiction !== undefined;
    const doubt = contradiction ?? teams.doubtAbout(team);
    // A student with several submissions gets no grade.
    const graded = isWithheld ? [] : others.filter((student) => counts.get(student)!.length === 1);
    const [verb, receivers] = graded.length > 0 ? ["gives", graded] : ["would give", others];
    const sentence = `The team ${inQuotes(team[0].team)} ${verb} the grade of ${source} to ${fullLabelsOf(receivers)}.`;
    if (graded.length > 0) found.shared.push(sentence);
    if (doubt === undefined) continue;
    const members = each.students.map((student) => roster.directory.uniqueNameOf(student) ?? "LOGIN").join("+");
    const objection = `${sentence} But ${doubt}. If they worked together, add --match ${shellWord(`${each.name}=${members}`)}. Otherwise, clear or correct their team cells.`;
    if (isWithheld) found.withheldTeams.set(each.name, objection);
    else found.doubtfulTeams.push(objection);
  }
  return found;
}

/**
 * Returns a function that says why a team can't be one, as a clause. The gradebook's groups may be tutorials, so they
 * count only if most have the roster's names.
 */
function contradictionFinder({ students }: Enrollment): (team: readonly Enrolled[]) => string | undefined {
  const inBoth = students.filter(({ team, exportedTeam = "" }) => !isNoTeam(team) && !isNoTeam(exportedTeam));
  const hasMoved = ({ team, exportedTeam = team }: Enrolled): boolean => teamKey(team) !== teamKey(exportedTeam);
  const areTeams = 2 * inBoth.filter(hasMoved).length <= inBoth.length;
  const exported = new Set(areTeams ? inBoth.map(({ exportedTeam }) => teamKey(exportedTeam!)) : []);
  return (team) => {
    const isSplit = areTeams && new Set(team.flatMap(({ exportedTeam }) => exportedTeam || []).map(teamKey)).size > 1;
    const moved = isSplit || exported.has(teamKey(team[0].team)) ? team.filter(hasMoved) : [];
    return moved.length === 0 ? undefined : `the gradebook doesn't have ${fullLabelsOf(moved)} on that team`;
  };
}

/** A submission that is named after a team has all its members as authors, but names none of them. */
function namedAuthorsOf(submission: Counted, team: readonly Enrolled[] = []): readonly Enrolled[] {
  const { name, authors, confirmed, submitters } = submission;
  const listsAuthors = confirmed !== undefined || submitters !== undefined || name.includes(TOGETHER);
  return listsAuthors || authors.length === 1 || authors.length !== team.length ? authors : [];
}
