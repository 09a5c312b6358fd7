import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { toyRaft } from "../../run/toy.fixture";
import { candidatesOf } from "../intake/candidates";
import type { Done } from "./grader";
import { LocalExecutor } from "./local";
import { planLabs } from "../plan";

jest.setTimeout(60_000);

const folder = mkdtempSync(join(tmpdir(), "same-program-"));
afterAll(() => rmSync(folder, { recursive: true }));

const [LAB] = planLabs([{ lab: "2a", name: "lone-server", title: "a cluster of one", points: 3 }], { count: 1 }, "all");

test("the same program runs once, whatever else was handed in with it, unless a second run is asked for", async () => {
  const raft = `// @ts-nocheck\n${toyRaft("")}`;
  const handedIn = Object.entries({
    ada: { "raft.ts": raft },
    grace: { "raft.ts": raft, "server.ts": "// @ts-nocheck\nexport class KVServer {}\n" },
    alan: { "raft.ts": `${raft}// His own.\n` },
  }).map(([name, files]) => {
    const path = join(folder, "class", name);
    mkdirSync(path, { recursive: true });
    for (const [file, text] of Object.entries(files)) writeFileSync(join(path, file), text);
    return { name, path };
  });
  const [ada, grace, alan] = candidatesOf(handedIn, join(folder, "staged"));
  const { signal } = new AbortController();
  const executor = new LocalExecutor({ jobs: 1, timeoutMs: 60_000, confinement: UNCONFINED, signal });
  const first = (await executor.execute(ada, LAB, true))!;
  const ran = ({ cost }: Done): boolean => cost.cpuMs > 0;
  expect(ran(first)).toBe(true);
  expect(await executor.execute(grace, LAB, true)).toEqual({
    result: first.result,
    cost: { ...first.cost, cpuMs: 0, wallMs: 0 },
  });
  expect(ran((await executor.execute(alan, LAB, true))!)).toBe(true);
  const again = (await executor.execute(grace, LAB))!;
  expect(ran(again)).toBe(true);
  expect(again.result).toEqual(first.result);
  executor.close();
});
