/** Adapts the labs' READMEs to the playground's README tab, whose reader has a Run button and no terminal. */
import type { FolderContents } from "../base/written-folder";

const REWORDINGS: readonly [RegExp, string][] = [
  [
    /run this command, and start on the step that it shows\.([^`]*)```sh\nmake watch\n```/g,
    "press **Run**, and start on the first failure.$1",
  ],
  [/`make watch[\w-]*` [^.]*\. `make test-[\w-]+` \[runs the tests\]\(\S+\) once\./g, "Press **Run** after each step."],
  [/press `r` in\s`make watch`/g, "press **Run** again"],
];

function reword(page: Buffer): Buffer {
  return Buffer.from(REWORDINGS.reduce((text, [from, to]) => text.replace(from, to), page.toString("utf8")));
}

export function readmesForPlayground(readings: FolderContents): FolderContents {
  return new Map([...readings].map(([path, bytes]) => [path, /^labs\/.*\.md$/.test(path) ? reword(bytes) : bytes]));
}
