import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { dialects } from "../../protocols/protocols";
import { adaptToDialect, findUnstatedRule } from "./course-text";

test.each(dialects.flatMap(({ name, readme }) => readme.map((change) => ({ name, ...change }))))(
  "$name changes what $file says",
  ({ name, file, find, replace }) => {
    const before = readText(kitRoot(), file);
    expect(before.replace(/\s+/g, " ").split(find.replace(/\s+/g, " "))).toHaveLength(2);
    const after = adaptToDialect(file, before, name);
    expect(after).toContain(replace);
    expect(findUnstatedRule(file, after, name)).toBeUndefined();
  },
);

test("standard Raft leaves a page unchanged", () => {
  const page = readText(kitRoot(), "labs/2a/README.md");
  expect(adaptToDialect("labs/2a/README.md", page, "raft")).toBe(page);
});

test("a page without our passage stays as it is, and lacks the dialect's rule", () => {
  const args = ["labs/2a/README.md", "Terms are terms.", "raft-by-threes"] as const;
  expect(adaptToDialect(...args)).toBe("Terms are terms.");
  expect(findUnstatedRule(...args)).toBe(dialects.find(({ name }) => name === args[2])!.rule);
});
