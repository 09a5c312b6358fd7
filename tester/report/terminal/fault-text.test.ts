import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { faultLine } from "./fault-text";

const lineIn = (file: string) =>
  readText(kitRoot(), file)
    .split("\n")
    .findIndex((line) => line.includes("new Error(`can't find raftlab's root")) + 1;

const BUNDLED = `child.js:${lineIn(".raftlab/child.js")}:60`;
const SOURCE = `tester/base/kit-root.ts:${lineIn("tester/base/kit-root.ts")}`;

test.each([
  [`kitRoot (/my kit/.raftlab/${BUNDLED})`, `kitRoot (${SOURCE}:`],
  [`kitRoot (C:\\kit\\.raftlab\\${BUNDLED})`, `kitRoot (${SOURCE}:`],
  [`kitRoot (${BUNDLED})`, `kitRoot (${SOURCE}:`],
  [`/raftlab/.raftlab/${BUNDLED}`, `${SOURCE}:`],
  [`f (/node_modules/other/${BUNDLED})`, `f (/node_modules/other/${BUNDLED})`],
  ["tick (submission.js:3:4)", "tick (submission.js:3:4)"],
])("an error in the kit shows the frame %s as %s", (frame, expected) => {
  expect(faultLine(`Error: oops\n    at ${frame}`)).toContain(`at ${expected}`);
});
