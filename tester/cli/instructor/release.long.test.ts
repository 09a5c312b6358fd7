/** Builds the site of a course that has a hidden test. */
import { join } from "node:path";
import { SITE } from "../../base/outputs";
import { listFiles } from "../../build/course-sources/list-files";
import { kit, raftlab, readUnpacked, leaksIn } from "./release.fixture";

test("the site has neither the hidden test nor later labs", async () => {
  expect(await raftlab("site", "--labs", "2a")).toMatchObject({ code: 0 });
  expect((await raftlab("site")).stdout).toContain("\nLab parts: 2a.\n");
  const site = join(kit, SITE);
  expect(leaksIn(site)).toEqual([]);
  expect(listFiles(site, "labs").filter((path) => !path.startsWith("labs/2a/"))).toEqual([]);
  const worker = readUnpacked(join(site, "playground-worker.js.packed"));
  expect(["our-own", "snapshot-rpc"].filter((name) => worker.includes(name))).toEqual(["our-own"]);
});
