import { withShortPaths } from "./module-paths";

test.each([
  ["// ../../my kit/node_modules/zod/index.js", "// node_modules/zod/index.js"],
  ["  // node_modules/a/node_modules/@b/c/d.json", "  // node_modules/@b/c/d.json"],
  ['  "D:/J\\xFCrgen/node_modules/a/b.cjs"(exports2) {', '  "node_modules/a/b.cjs"(exports2) {'],
  ['  async "../node_modules/a/b.mjs"() {', '  async "node_modules/a/b.mjs"() {'],
  ["  // (disabled):../node_modules/a/util.inspect", "  // node_modules/a/util.inspect"],
  ['a="b";c=d({"../node_modules/a/b.js"(e,f){', 'a="b";c=d({"node_modules/a/b.js"(e,f){'],
])("%s is shortened", (line, expected) => {
  expect(withShortPaths(`a;\n${line}\nb;`)).toBe(`a;\n${expected}\nb;`);
});

test.each(['  "../node_modules/jest/bin/jest.js",', '  "../node_modules/a.js"', "// tester/api.ts"])(
  "%s stays",
  (line) => {
    expect(withShortPaths(line)).toBe(line);
  },
);
