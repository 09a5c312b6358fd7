import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { folderWith } from "../course-sources/course.fixture";
import { commit } from "./desk.fixture";
import { checkNoSolutionStays } from "./private-contents";

test("a solution in the handout's starter stops the release, until it is committed", () => {
  const contents = new Map([["starter/raft.ts", Buffer.from("")]]);
  const folder = folderWith({ "starter/raft.ts": "export class Raft {}\n" });
  expect(() => checkNoSolutionStays(folder, contents)).toThrow(/raft\.ts lacks the starter's todo\(\) calls/);
  expect(() => checkNoSolutionStays(commit(folder), contents)).not.toThrow();
});

test.each(["starter/raft.ts~", "starter/solved.ts", "handed-in/ada/raft.ts"])("so does one in %s", (path) => {
  const folder = folderWith({ [path]: "export class Raft {}\n" });
  expect(() => checkNoSolutionStays(folder, new Map())).toThrow("may hold a solution");
});

test("a copy of a starter file, a helper and a package are no solution", () => {
  const folder = folderWith({
    "starter/px/replica.ts.new": readText(kitRoot(), "starter", "px", "replica.ts"),
    "starter/raft-log.ts": "export class RaftLog {}\n",
    "node_modules/other/raft.ts": "export class Raft {}\n",
  });
  expect(() => checkNoSolutionStays(folder, new Map())).not.toThrow();
});
