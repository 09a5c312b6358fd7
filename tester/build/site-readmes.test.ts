import { kitRoot } from "../base/kit-root";
import { readFiles } from "../base/read-text";
import { labNames } from "../course/registry";
import { readmesForPlayground } from "./site-readmes";

test("no README in the playground says to run make watch", () => {
  const paths = labNames().map((lab) => `labs/${lab}/README.md`);
  const readmes = [...readmesForPlayground(readFiles(kitRoot(), paths))];
  expect(readmes.filter(([, page]) => page.includes("make watch")).map(([path]) => path)).toEqual([]);
});
