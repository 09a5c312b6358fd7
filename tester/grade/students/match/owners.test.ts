import type { AuthorInfo } from "../../intake/author-info";
import { sharedPrefix } from "../../submission-names";
import { Roster } from "../../roster/roster";
import { ConfirmedMatches } from "./confirmed";
import { matchInWords } from "./match";
import { matchSubmission } from "./owners";
import { CANVAS } from "../../platforms/canvas/canvas";
import { MOODLE } from "../../platforms/moodle/moodle";

const { directory } = new Roster(`name,id,login,email,team
Ann Reed,205,ann,areed@example.org,
Mary-Ann Stone,206,mstone,m.stone@example.org,Kites
Kim Lee,204,kl4,kim@example.org,Kites
Kim Lee,207,kl7,kim@example.edu,
Jo Wu,4,jw4,,
`);

/** Returns the logins of the owners, with a `?` if the match is a guess, and those of the candidates in brackets. */
function describeMatch(submission: string, authorInfo?: AuthorInfo): string {
  const { owners, candidates, reasons } = matchSubmission(directory, submission, authorInfo);
  const mark = reasons.length > 0 ? "?" : "";
  return [...owners.map(({ login }) => login + mark), ...candidates.map(({ login }) => `(${login})`)].join(" ");
}

const gradescope = (name: string, id: string, login = ""): AuthorInfo => ({ submitters: [{ name, id, login }] });

const CASES: [submission: string, expected: string, authorInfo?: AuthorInfo][] = [
  ["ann", "ann"],
  ["0206", "mstone"],
  ["Kites", "mstone kl4"],
  ["Kim Lee_207", "kl7"],
  ["Ann Reed_ann", "ann"],
  ["Reed, Ann", "ann?"],
  ["M.Stone", "mstone?"],
  ["kim", "(kl4) (kl7)"],
  ["Kim Lee", "(kl4) (kl7)"],
  // A partial name gives no one a grade.
  ["mary-ann", "(mstone) (ann)"],
  ["mary_ann", "(mstone) (ann)"],
  ["lee-ann", "(kl4) (kl7) (ann)"],
  ["stone", "(mstone)"],
  ["raft-labs-mary-ann", "(mstone) (ann)"],
  ["mary-ann", "(mstone) (ann)", { start: "mary" }],
  ["team_4", "(jw4)"],
  ["smithbo_205", "", { platform: CANVAS }],
  ["raft-labs-ann", "ann?"],
  ["lab2_ann", "ann?"],
  ["consensus-ann", "ann?", { start: "consensus" }],
  // A different id overrides a matching name, but a platform's own number isn't an id.
  ["Ann Reed_999", "(ann)"],
  ["Ann Reed_206", "ann?", { platform: MOODLE }],
  ["reedann_999", "ann?", { platform: CANVAS }],
  ["Ann Reed_999", "(ann)", gradescope("Ann Reed", "999")],
  ["Ann Reed_901", "(ann)", gradescope("Ann Reed", "", "other@example.org")],
  ["Ann Reed_206", "mstone?", gradescope("Ann Reed", "206")],
  ["A. R._901", "(ann) (jw4)", gradescope("A. R.", "4", "areed@example.org")],
  ["Ann Reed_901", "ann", gradescope("Ann Reed", "", "AReed@example.org")],
  ["ann", "mstone", { confirmed: "206" }],
  ["ann", "ann jw4", { confirmed: "ann+Jo Wu" }],
  ["ann", "", { confirmed: "" }],
];

test.each(CASES.map(([name, expected, authorInfo = {}]) => [name, expected, authorInfo] as const))(
  "the submission %j is matched to %j given %j",
  (submission, expected, authorInfo) => expect(describeMatch(submission, authorInfo)).toBe(expected),
);

test("a prefix shared by most submission names is treated as the assignment name", () => {
  expect(sharedPrefix(["ds-raft-ada", "ds-raft-mary-ann", "ds-raft-mary-jo", "ds-raft-bo", "eve"])).toBe("ds-raft");
  expect([sharedPrefix(["mary-ann"]), sharedPrefix(["mary-ann", "mary-jo", "ada", "bo"])]).toEqual(["", ""]);
});

const words = (submission: string): string[] =>
  matchInWords(submission, matchSubmission(directory, submission), directory);

test("each inexact match is listed with the option that resolves it", () => {
  expect(["mary-ann", "Ann Reed", "Ann $(Reed)"].flatMap(words)).toEqual([
    '"mary-ann" goes to nobody, because only part of it matches a name, id or login.',
    "If it belongs to Mary-Ann Stone, add --match mary-ann=mstone",
    "If it belongs to Ann Reed, add --match mary-ann=ann",
    '"Ann Reed" goes to Ann Reed, because the name is the same.',
    'To confirm it, add --match "Ann Reed=ann"',
    '"Ann $(Reed)" goes to Ann Reed, because the name is the same.',
    "To confirm it, add --match 'Ann $(Reed)=ann'",
  ]);
});

test("a later --match overrides an earlier one, and accepts a name as printed", () => {
  const confirmed = new ConfirmedMatches(["a=b=ann", "a=b=jw4", "Zoë\\u200b=", "c=Kim Lee"]);
  expect(["a=b", "Zoe\u0308\u200b", "d"].map((name) => confirmed.of(name))).toEqual(["jw4", "", undefined]);
  expect(() => confirmed.checkStudents(["c"], directory, () => true)).toThrow('2 students match "Kim Lee"');
  expect(() => confirmed.checkSubmissions(["a=c"])).toThrow('there is no submission "a=b". Did you mean a=c?');
  expect(() => new ConfirmedMatches(["ann"]).checkSubmissions(["ann"])).toThrow("takes a submission and a student");
});

test("only a new match must fit somebody, because an older one may name a student who has left", () => {
  const check = (isNew: boolean) => () => new ConfirmedMatches(["a=gone"]).checkStudents(["a"], directory, () => isNew);
  expect(check(true)).toThrow('no student matches "gone"');
  expect(check(false)).not.toThrow();
});

test.each(["Last name/First name", "First name / Last name", "Nachname, Vorname"])(
  "the column %j is recognized as a name column",
  (name) => {
    expect(matchSubmission(new Roster(`"${name}",id\nReed/Ann,7\n`).directory, "Ann Reed").owners).toMatchObject([
      { id: "7" },
    ]);
  },
);

describe("names that closely resemble another student's", () => {
  const roster = new Roster(`name,login,email,team
Li,l11,,
Lin Ing,li,,
Zoe Muller,zm,bo@example.org,
Jörg Weiß,jw,,owls
Bo Ek,bo,,
Rene Roy,owls,,
René Roy,rr,,
`);
  test.each([
    ["Li", "li", "but also the name of Li (l11)"],
    ["bo", "bo", "but also the email address of Zoe Muller (zm)"],
    ["owls", "owls", "but also the team of Jörg Weiß (jw)"],
    ["Zoë Müller", "zm", "the name is the same"],
    ["Müller, Zoë_4021", "zm", "the name is the same"],
    ["Joerg Weiss", "jw", "the name is the same"],
    ["René Roy", "rr", "the name is the same"],
  ])("%s goes to %s, and is listed", (name, login, reason) => {
    expect(matchSubmission(roster.directory, name)).toMatchObject({
      owners: [{ login }],
      reasons: [expect.stringContaining(reason)],
    });
  });
});
