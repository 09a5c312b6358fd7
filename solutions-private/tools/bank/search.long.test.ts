import { folderWith } from "../../../tester/build/course-sources/course.fixture";
import { raftlab } from "../../../tester/cli/command.fixture";
import { allMutants, sourcesOf } from "../../programs/bank";

test("raftlab search finds a double vote, and prints a token that replays it", async () => {
  const impl = folderWith(sourcesOf(allMutants.find(({ name }) => name === "two-votes-a-term")!));
  const found = await raftlab(["search", "2a", "--impl", impl, "--minutes", "5", "--jobs", "1", "--fresh"]);
  expect(found).toMatchObject({ code: 1, stdout: expect.stringContaining("FAILED") });
  const [, token] = /raftlab replay[\s\\]+"?([^\s"]+)/.exec(found.stdout)!;
  const replayed = await raftlab(["replay", token, "--impl", impl]);
  expect(replayed).toMatchObject({ code: 1, stdout: expect.stringContaining("FAILED") });
});
