import { homedir } from "node:os";
import { expandTildes } from "./tilde";

test.each(["~", "--impl ~/x", "--impl=~/x", "--salt-file ~/x", "--write junit=~/x", "--write=junit=~/x"])(
  "%s names the home folder",
  (typed) => {
    const words = typed.split(" ");
    expect(expandTildes(words)).toEqual(words.map((word) => word.replace("~", homedir)));
  },
);

test.each(["./~/x", "~x", "raft.ts~", "a/b=~/x", "--salt ~/x", "--salt=~/x", "--env A=~/x"])("%s stays", (typed) => {
  expect(expandTildes(typed.split(" ")).join(" ")).toBe(typed);
});
