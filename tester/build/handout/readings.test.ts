import { kitRoot } from "../../base/kit-root";
import type { Release } from "../course/release";
import { readmeOf } from "./readings";

test("a handout's README names only the released labs", () => {
  const release: Pick<Release, "root" | "labs"> = { root: kitRoot(), labs: ["2a"] };
  expect(new Set(readmeOf(release as Release).match(/Labs? \d\w*/g))).toEqual(new Set(["Lab 2A"]));
});
