/** A quick check that the tester works on this machine. It is the only one of the kit's own tests that a handout includes. */
import { labNames, labPart, scenariosOf } from "./course/registry";
import { Folders, toyRaft } from "./run/toy.fixture";
import { raftlab } from "./cli/command.fixture";

const folders = new Folders();
const impl = folders.add(toyRaft(`console.log("I am", me, Math.random());`));
afterAll(() => folders.remove());

test("the CLI starts and lists all labs", async () => {
  const { stdout, code } = await raftlab(["list"]);
  expect(code).toBe(0);
  for (const each of labNames()) expect(stdout).toContain(`\n${each}/`);
});

// The toy program implements Raft, but a handout may have only the labs of another protocol.
const [lab] = labNames().filter((each) => labPart(each).protocol === "raft" && labPart(each).role === "raft");

(lab === undefined ? test.skip : test)("replaying a run twice gives the same verdict and output", async () => {
  const replay = async () => {
    const printed = await raftlab([
      "replay",
      `${lab}/${scenariosOf(lab)[0].name}/7`,
      "--impl",
      impl,
      "--log",
      "--verbose",
    ]);
    return { ...printed, stdout: printed.stdout.replace(/ in \d+\.\d s/g, "") };
  };
  const first = await replay();
  // The toy program never elects a leader.
  expect(first).toMatchObject({ code: 1, stderr: "" });
  expect(first.stdout).toMatch(/\ntrace {7}[0-9a-f]{64}\n/);
  expect(await replay()).toEqual(first);
});
