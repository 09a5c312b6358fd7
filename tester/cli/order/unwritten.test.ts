import { ToyFolders } from "../../run/toy.fixture";
import { firstGapIn, isUnwritten } from "./unwritten";

const folders = new ToyFolders();
afterAll(() => folders.remove());

test("an unwritten kill isn't blamed for a failure, but an unwritten persist is", () => {
  const impl = folders.add('todo("2b", "Raft.kill");\ntodo("2c", "Raft.persist");');
  expect(["2b", "2c"].map((lab) => firstGapIn(impl, lab)?.todo?.what)).toEqual([undefined, "Raft.persist"]);
});

test("a lab part is unwritten if it has a gap, or depends on a part that has one", () => {
  const impl = folders.add('todo("2b", "Raft.start");');
  expect(["2a", "2b", "2c"].map((lab) => isUnwritten(impl, lab))).toEqual([false, true, true]);
});
