/** Decides who shares a submission. This is the only place where a roster's teams are resolved. */
import { groupBy } from "../../base/group-by";
import type { AuthorInfo } from "../intake/author-info";
import { NOBODY } from "./match/match";
import { matchOf } from "./match/owners";
import type { Enrolled, Enrollment } from "./roster";
import { isNoTeam, teamKey } from "./table/person";
import { knownAs } from "./table/columns";

type NamedAuthor = AuthorInfo & { name: string };

/** A "group" with more members is a tutorial, however few of them have submitted. */
const TEAM_SIZE_MAX = 6;

const MATE = "(a )?(lab )?(partner|team|teammate|group)s?";
const ALONE =
  "(work(s|ed|ing)? )?(alone|solo|indiv|individu(al(ly)?|el+e?)|einzel(n|abgabe|arbeit)|allein|seule?|sola|(by )?(my)?self|on my own)";
const REMARK = new RegExp(
  `\\b(no|without|not in|needs?|looking for|(don.?t|not) have) ${MATE}\\b|^(i )?(still )?(${ALONE}|none|nobody|no one|not( assigned| sure)?|looking|pending|unknown|dropped|withdrawn|audit(ing|or)?|waitlist(ed)?)( yet)?$|^(yes|true|ditto|same( as .*)?)$`,
  "i",
);

/** Matches "without …" in the languages of the headers. */
const DENIAL = /^(ohne|keine?|sans|aucune?|pas de?|sin|ning[uú]n|senza|nessun|sem|geen|ingen) (.+)$/i;

/** Whether a whole cell answers the question about a team, instead of naming one. So does a ditto mark. */
function isRemark(cell: string): boolean {
  const words = cell.replace(/[\s\p{P}]+/gu, " ").trim();
  const denied = DENIAL.exec(words)?.[2] ?? "";
  return words === "" || REMARK.test(words) || knownAs(denied)?.meaning === "team";
}

export interface Ownership {
  /** The students whom the submission's name, the platform or --match identifies. */
  authors: readonly Enrolled[];
  /** The authors, followed by their teammates. */
  owners: readonly Enrolled[];
  /** The students who may be owners too, once the instructor confirms a match. */
  candidates: readonly Enrolled[];
}

export class Teams {
  /** False if the students work alone, whatever groups the roster puts them in. */
  readonly areShared: boolean;
  private readonly members: ReadonlyMap<string, readonly Enrolled[]>;
  /** The median size of the teams with several members, or undefined if there aren't two of them. */
  private readonly usualSize: number | undefined;
  /** Whether most teams have a number in their name. */
  private readonly areNumbered: boolean;

  /** @param held the whole class, even if only one shard is graded */
  constructor(
    private readonly roster: Enrollment | undefined,
    held: readonly NamedAuthor[],
  ) {
    const joined = roster?.students.filter(({ team }) => !isNoTeam(team));
    this.members = joined === undefined ? new Map() : groupBy(joined, ({ team }) => teamKey(team));
    const sizes = [...this.members.values()].map(({ length }) => length).filter((size) => size > 1);
    this.usualSize = sizes.length < 2 ? undefined : sizes.sort((a, b) => a - b)[Math.floor((sizes.length - 1) / 2)];
    const numbered = [...this.members.keys()].filter((name) => /\d/.test(name));
    this.areNumbered = numbered.length > this.members.size / 2;
    this.areShared = roster?.grouping === "teams" || (roster?.grouping === "groups" && this.submitTogether(held));
  }

  ownershipOf(submission: NamedAuthor): Ownership {
    const { owners: authors, candidates } = this.matchOf(submission);
    const owners = this.withTeammates(authors);
    const possible = new Set(candidates.flatMap((student) => this.withTeammates([student])));
    return { authors, owners, candidates: [...possible].filter((student) => !owners.includes(student)) };
  }

  /** Authors from several teams contradict the roster, so they share with no one. */
  withTeammates(authors: readonly Enrolled[]): readonly Enrolled[] {
    const teams = this.teamsOf(authors);
    return this.areShared && teams.length === 1 ? [...new Set([...authors, ...teams[0]])] : authors;
  }

  /** Returns the members of each team that one of these students is on. */
  teamsOf(students: readonly Enrolled[]): (readonly Enrolled[])[] {
    const teams = new Set(students.map(({ team }) => this.members.get(teamKey(team))));
    return [...teams].filter((team) => team !== undefined);
  }

  /** A spreadsheet's lookup turns an empty cell into 0, so that is a team only if another has its size. */
  hasRemark(team: readonly Enrolled[]): boolean {
    if (team[0].team !== "0") return isRemark(team[0].team);
    return ![...this.members.values()].some((other) => other !== team && other.length === team.length);
  }

  /** Returns why the students with the same cell may not be one team, as a clause, or undefined. */
  doubtAbout(team: readonly Enrolled[]): string | undefined {
    const sections = new Set(team.map(({ section }) => teamKey(section)).filter(Boolean));
    if (sections.size > 1) return "its members are in different sections";
    if (this.usualSize !== undefined && team.length >= 2 * this.usualSize)
      return `it has ${team.length} members, while a typical team has ${this.usualSize}`;
    if (team.length > TEAM_SIZE_MAX) return `it has ${team.length} members`;
    const [{ team: name }] = team;
    const isOdd = !/\d/.test(name) && this.areNumbered;
    return isOdd ? "that cell may be a remark, not a team's name" : undefined;
  }

  private matchOf(submission: NamedAuthor): Pick<Ownership, "owners" | "candidates"> {
    return this.roster === undefined ? NOBODY : matchOf(this.roster.directory, submission.name, submission);
  }

  /**
   * A "group" may be a tutorial. Groups count as teams only if most of those that submitted are small and did so once.
   */
  private submitTogether(held: readonly NamedAuthor[]): boolean {
    const groups = held.flatMap((each) => this.teamsOf(this.matchOf(each).owners)).filter(({ length }) => length > 1);
    const submissions = [...groupBy(groups, ([{ team }]) => team).values()];
    const teams = submissions.filter(([members, ...more]) => more.length === 0 && members.length <= TEAM_SIZE_MAX);
    return teams.length > submissions.length / 2;
  }
}
