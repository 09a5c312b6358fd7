import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { isStandard } from "./toolchain";

test("a folder of Go's library is a package only if it has a Go file", () =>
  inScratchFolder(async (root) => {
    mkdirSync(join(root, "src", "container", "list"), { recursive: true });
    writeFileSync(join(root, "src", "container", "list", "list.go"), "package list");
    const paths = ["container/list", "container", "container/tree"];
    expect(paths.filter((path) => isStandard({ root }, path))).toEqual(["container/list"]);
  }));
