/** Tests matching submissions to students. The command lists its guesses, and says how to settle its doubts. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { folderWith } from "../../../grade/folder/files.fixture";
import { toyRaft } from "../../../run/toy.fixture";
import { raftlab as runRaftlab, type Printed } from "../../command.fixture";

/** Passes the single-server test. */
const LEADER = toyRaft("").replace("{ term: 0, isLeader: false }", "{ term: 1, isLeader: true }");
const course = folderWith({
  "class/jo-lee/raft.ts": LEADER,
  "class/bergeva_61_901_raft.ts": LEADER,
  "roster.csv": `name,id,login,Extension (2A),Extension (2B),submitted
Eva Berg,11,eva,,,2026-12-07 23:59:30
Lee Park,12,lee,,,
Jo-Lee Hart,13,jhart,,5,2026-12-09 10:00
`,
  "book.csv": `Student,ID,SIS User ID,SIS Login ID,Raft (17)
"Berg, Eva",71,99,eberg2,
"Park, Lee",62,12,lee,
"Hart, Jo-Lee",63,13,jhart,
`,
});

function raftlab(...args: string[]): Promise<Printed> {
  return runRaftlab(args, { cwd: join(course, "class") });
}

const grade = (...more: string[]): Promise<Printed> =>
  raftlab("grade", ".", "--out", "../grades", "--sandbox", "none", "--jobs", "1", ...more);

/** Returns the gradebook's cells for Eva, Lee and Jo-Lee, as fractions of the first nonempty one. */
function shares(): (number | undefined)[] {
  const rows = readFileSync(join(course, "grades", "gradebook.csv"), "utf8").split("\n");
  const cells = ["Berg", "Park", "Hart"].map(
    (name) =>
      rows
        .find((row) => row.includes(name))
        ?.split(",")
        .at(-1) ?? "",
  );
  return cells.map((cell) =>
    cell === "" ? undefined : Math.round((100 * Number(cell)) / Number(cells.find(Boolean))),
  );
}

test("partial and ambiguous name matches get no gradebook score, and the command explains why", async () => {
  const late = ["--due", "2026-12-07 23:59", "--late-penalty", "10"];
  const tables = ["--roster", "../roster.csv", "--gradebook", "../book.csv"];
  const { stdout } = await grade("--labs", "2a/lone-server", "--seeds", "1", ...late, ...tables);
  expect(stdout).toContain("jo-lee has no grade yet. jo-lee may belong to Jo-Lee Hart or Lee Park.");
  expect(stdout).toContain("If it belongs to Jo-Lee Hart, add --match jo-lee=jhart\n");
  expect(stdout).toContain('note: gets "bergeva_61" by a guess, because the name is the same\n');
  expect(stdout).toContain("because Berg, Eva has the same name but a different id and login.");
  expect(stdout).toContain('no row: "Eva Berg (eva)". If a row is theirs, add --match');
  expect(shares()).toEqual([undefined, undefined, undefined]);
});

test("the suggested options resolve uncertain matches, and the output folder remembers them", async () => {
  await grade("--match", "jo-lee=jhart", "--match", "bergeva_61=eberg2");
  const { code, stdout } = await grade("--match", "bergeva_61=eva");
  expect({ code, stdout }).toEqual({ code: 0, stdout: expect.not.stringContaining("goes to") });
  expect(shares()).toEqual([100, undefined, 80]);
});

test("merge preserves the name matches", async () => {
  await raftlab("merge", "../grades", "--out", "../merged");
  const [graded, merged] = ["grades", "merged"].map((name) =>
    readFileSync(join(course, name, "gradebook.csv"), "utf8"),
  );
  expect(merged).toBe(graded);
});

test("replay --grades takes the roster's names", async () => {
  const replay = (name: string) => raftlab("replay", "2a/lone-server/1", "--grades", "../grades", name);
  expect(await replay("Hart, Jo-Lee")).toMatchObject({ code: 0 });
  expect((await replay("lee")).stderr).toContain('"lee" submitted nothing.');
});
