import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { fileNameOf, filePrefixOf } from "./failure-files";

test("a counterexample's file name has a hash instead of its steps", () => {
  expect(fileNameOf("2a/x/1+y3.0.1_x0")).toMatch(/^2a-x-1\+y-[0-9a-f]{8}$/);
});

test.each([
  ["/class/ada", "ada-"],
  ["/class/ada/src", "ada-src-"],
  ["/class/bob/src/raft", "bob-src-raft-"],
  ["/class/eve/starter/", "eve-starter-"],
  [join(kitRoot(), "starter"), "starter-"],
])("failure files for %s have the prefix %s", (impl, prefix) => expect(filePrefixOf(impl)).toBe(prefix));
