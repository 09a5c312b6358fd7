import { folderWith } from "../course-sources/course.fixture";
import { commit } from "./desk.fixture";
import { checkNoSolutionStays } from "./private-contents";

test("a solution in the handout's starter stops the release, until it is committed", () => {
  const contents = new Map([["starter/raft.ts", Buffer.from("")]]);
  const folder = folderWith({ "starter/raft.ts": "export class Raft {}\n" });
  expect(() => checkNoSolutionStays(folder, contents)).toThrow(/raft\.ts lacks the starter's todo\(\) calls/);
  expect(() => checkNoSolutionStays(commit(folder), contents)).not.toThrow();
});
