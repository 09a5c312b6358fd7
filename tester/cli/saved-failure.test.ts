import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SuiteResult } from "../run/result";
import { deleteFixedFailures } from "./saved-failure";

test("a failure keeps its page and its log until its seed passes", () => {
  const folder = mkdtempSync(join(tmpdir(), "failures-"));
  const kept = ["other-2a-x-1.html", "starter-2a-x-12.html", "starter-2a-x-2.log", "starter-2a-y-1.html"];
  for (const name of [...kept, "starter-2a-x-1.html", "starter-2a-x-1+a4.0-1.log"])
    writeFileSync(join(folder, name), "");
  const runs = [
    { token: "2a/x/1", verdict: "pass" },
    { token: "2a/x/2", verdict: "fail" },
  ];
  deleteFixedFailures({ impl: "starter", scenarios: [{ runs }] } as SuiteResult, folder);
  const left = readdirSync(folder).sort();
  rmSync(folder, { recursive: true });
  expect(left).toEqual(kept);
});
