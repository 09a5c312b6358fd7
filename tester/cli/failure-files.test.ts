import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { filePrefixOf } from "./failure-files";

test.each([
  ["/class/ada", "ada-"],
  ["/class/ada/src", "ada-src-"],
  ["/class/bob/src/raft", "bob-src-raft-"],
  ["/class/eve/starter/", "eve-starter-"],
  [join(kitRoot(), "starter"), "starter-"],
])("failure files for %s have the prefix %s", (impl, prefix) => expect(filePrefixOf(impl)).toBe(prefix));
