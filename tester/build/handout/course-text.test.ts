import { readFileSync } from "node:fs";
import { join } from "node:path";
import { bounds } from "../../../raftlab.config";
import { dialects } from "../../protocols/protocols";
import { kitRoot } from "../../base/kit-root";
import { adaptToCourse, adaptToDialect } from "./course-text";

const bytesOf = (file: string): Buffer => readFileSync(join(kitRoot(), file));

test.each(dialects.flatMap(({ name, readme }) => readme.map((change) => ({ name, ...change }))))(
  "$name changes what $file says",
  ({ name, file, replace }) => {
    const before = bytesOf(file);
    const after = adaptToCourse(file, before, { bounds, raft: name as "raft" }).toString("utf8");
    expect(after).toContain(replace);
    expect(after.length).not.toBe(before.toString("utf8").length);
  },
);

test("standard Raft leaves a page unchanged, and a dialect leaves source files unchanged", () => {
  const page = bytesOf("labs/2a/README.md");
  expect(adaptToCourse("labs/2a/README.md", page, { bounds, raft: "raft" })).toEqual(page);
  const starter = bytesOf("starter/raft.ts");
  expect(adaptToCourse("starter/raft.ts", starter, { bounds, raft: "raft-by-threes" })).toBe(starter);
});

test("it is an internal error if a handout lacks the text that a dialect replaces", () => {
  expect(() => adaptToDialect("labs/2a/README.md", "Terms are terms.", "raft-by-threes")).toThrow(
    "labs/2a/README.md must contain this text exactly once, so that the dialect raft-by-threes can replace it: - **A server's term never goes back.**",
  );
});
