/** Compares traces across Node versions with `--sandbox none` and `process`. determinism.slow.test.ts covers `auto`. */
import { existsSync } from "node:fs";
import { hashesOf, otherNode, type RunEnvironment, type Hashes, type RunSet } from "./rerun.fixture";
import { testIf } from "../dev/skip.fixture";

jest.setTimeout(300_000);

const RUNS: RunSet = {
  impl: "tester/run/determinism/gossip",
  scenarios: ["2a/initial-election", "2a/lossy-network", "2b/basic-agreement"],
  seeds: "1..4",
};

let before: Hashes;
beforeAll(async () => (before = await hashesOf(RUNS)));

const SANDBOXES: readonly RunEnvironment[] = [{}, { sandbox: "process" }];

// Skipped unless `npm run nodes` has installed these versions.
for (const major of [22, 24]) {
  const node = otherNode(major);
  testIf(existsSync(node), "no such version of Node").each(SANDBOXES)(`Node ${major}, %j`, async (sandbox) => {
    expect((await hashesOf(RUNS, { ...sandbox, node })).traces).toEqual(before.traces);
  });
}
