import { ToyFolders, toyRaft } from "../../run/toy.fixture";
import { raftlab } from "../command.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

test("QuickJS also replays a failing run, and the line that makes the traces differ is reported", async () => {
  const impl = folders.add(toyRaft(`console.log("a".localeCompare("B") < 0);`));
  const { code, stdout } = await raftlab(["replay", "2a/initial-election/1", "--impl", impl, "--engine", "quickjs"]);
  expect(code).toBe(1);
  expect(stdout).toContain("QuickJS and V8 produced different traces");
  expect(stdout).toContain("localeCompare");
});
