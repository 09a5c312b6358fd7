/**
 * Decides who shares a submission. This is the only place where a roster's teams are resolved.
 *
 * A column named "Group" often lists tutorials, where sharing would give an absent student a classmate's grade. So the
 * submissions decide what the column means, once for the whole class.
 */
import { groupsBy, unique } from "../../base/lists";
import { matchSubmission } from "./match/owners";
import type { AuthorInfo } from "../intake/author-info";
import type { Enrolled, Enrollment } from "../roster/roster";
import { isNoTeam, teamKey } from "../roster/table/person";

type NamedAuthor = AuthorInfo & { name: string };

/** A "group" with more members is a tutorial, however few of them have submitted. */
const TEAM_SIZE_MAX = 6;

export interface Ownership {
  /** The students whom the submission's name, the platform or --match identifies. */
  authors: readonly Enrolled[];
  /** The authors, followed by their teammates. */
  owners: readonly Enrolled[];
}

export class Teams {
  /** False if the students work alone, whatever groups the roster puts them in. */
  private readonly areShared: boolean;
  private readonly members: ReadonlyMap<string, readonly Enrolled[]>;

  /** @param handedIn the submissions of the whole class, even if only one shard is graded */
  constructor(
    private readonly roster: Enrollment | undefined,
    handedIn: readonly NamedAuthor[],
  ) {
    const joined = roster?.students.filter(({ team }) => !isNoTeam(team));
    this.members = joined === undefined ? new Map() : Map.groupBy(joined, ({ team }) => teamKey(team));
    this.areShared = roster?.grouping === "teams" || (roster?.grouping === "groups" && this.areGroupsTeams(handedIn));
  }

  ownershipOf(submission: NamedAuthor): Ownership {
    const authors = this.authorsOf(submission);
    return { authors, owners: this.withTeammates(authors) };
  }

  /** Authors from several teams contradict the roster, so they share with no one. */
  withTeammates(authors: readonly Enrolled[]): readonly Enrolled[] {
    const teams = this.teamsOf(authors);
    return this.areShared && teams.length === 1 ? unique([...authors, ...teams[0]]) : authors;
  }

  /** Returns the members of each team that one of these students is on. */
  teamsOf(students: readonly Enrolled[]): (readonly Enrolled[])[] {
    const teams = unique(students.map(({ team, formerTeam = team }) => this.members.get(teamKey(formerTeam))));
    return teams.filter((team) => team !== undefined);
  }

  private authorsOf(submission: NamedAuthor): readonly Enrolled[] {
    return this.roster === undefined ? [] : matchSubmission(this.roster.directory, submission.name, submission).owners;
  }

  /**
   * A "group" may be a tutorial. Groups count as teams only if most of those that submitted are small and did so once.
   */
  private areGroupsTeams(handedIn: readonly NamedAuthor[]): boolean {
    const groups = handedIn.flatMap((each) => this.teamsOf(this.authorsOf(each))).filter(({ length }) => length > 1);
    const byGroup = groupsBy(groups, ([{ team }]) => team);
    const teams = byGroup.filter(([members, ...more]) => more.length === 0 && members.length <= TEAM_SIZE_MAX);
    return teams.length > byGroup.length / 2;
  }
}
