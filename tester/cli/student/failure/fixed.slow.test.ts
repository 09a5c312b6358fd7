import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ToyFolders, toyRaft } from "../../../run/toy.fixture";
import { raftlab } from "../../command.fixture";

const folders = new ToyFolders();
afterAll(() => folders.remove());

const QUIET = toyRaft("");
/** Every server claims to be leader from the start, so one term has two leaders. */
const EVERYONE_LEADS = QUIET.replace("isLeader: false };\n  }\n  requestVote", "isLeader: true };\n  }\n  requestVote");
/** Only a random subset of the servers claims to be leader. */
const SOME_LEAD = EVERYONE_LEADS.replace("isLeader: true }", "isLeader: this.leads }").replace(
  "getState",
  "private readonly leads = Math.random() < 0.3;\n  getState",
);
const SEED = "77";
const TOKEN = `2a/initial-election/${SEED}`;

async function failedBy(text: string): Promise<string> {
  const impl = folders.add(text);
  const { stdout } = await raftlab(["test", "2a/initial-election", "--seed", SEED, "--impl", impl, "--no-shrink"]);
  expect(stdout).toContain("FAILED");
  return impl;
}

test("compares the saved failing code with the current code, and reports Still failing or Broken elsewhere", async () => {
  const impl = await failedBy(EVERYONE_LEADS);
  const same = await raftlab(["fixed", TOKEN, "--impl", impl]);
  expect(same.stdout).toContain(
    `Still failing.\n  ${TOKEN} still breaks the same law: A leader is elected by a\n  majority.`,
  );
  expect(same.stdout).toContain("The code is the same as when it failed.");
  const file = join(impl, "answer.json");
  writeFileSync(join(impl, "raft.ts"), QUIET);
  const other = await raftlab(["fixed", TOKEN, "--impl", impl, "--json", file]);
  expect(other.stdout).toContain("Broken elsewhere.");
  expect(other.stdout).toMatch(/Replay: +npx raftlab replay 2a\/initial-election\/\d+/);
  expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({
    format: "raftlab/fixed/1",
    token: TOKEN,
    law: "elected-by-a-majority",
    answer: "broken elsewhere",
  });
  expect([same.code, other.code]).toEqual([1, 1]);
});

test("reports Still failing when the failed run takes another path but other runs still break the law", async () => {
  const impl = await failedBy(EVERYONE_LEADS);
  writeFileSync(join(impl, "raft.ts"), SOME_LEAD);
  const { stdout, code } = await raftlab(["fixed", TOKEN, "--impl", impl]);
  expect(stdout).toMatch(/^Still failing\.\n[^]*A leader is elected by a majority/);
  expect(code).toBe(1);
});

test("a failure of the same run in another folder isn't taken for this one's", async () => {
  const impl = await failedBy(EVERYONE_LEADS);
  await failedBy(QUIET);
  const { stdout } = await raftlab(["fixed", TOKEN, "--impl", impl]);
  expect(stdout).toMatch(/^Still failing\.[^]*The code is the same as when it failed\./);
});

test("a failure that wasn't saved is checked with the current code alone", async () => {
  const { stdout, code } = await raftlab(["fixed", "2a/initial-election/999", "--impl", folders.add(EVERYONE_LEADS)]);
  expect(stdout).toContain("Still failing.\n  2a/initial-election/999 still breaks the same law");
  expect(code).toBe(1);
});

test("a long token is stored in a file, which commands accept in its place", async () => {
  const impl = await failedBy(EVERYONE_LEADS);
  const losses = Array.from({ length: 40 }, (_, i) => `l0-1.${9000 + i}`).join();
  const replayed = await raftlab(["replay", `${TOKEN}+${losses}`, "--impl", impl]);
  const [file] = /\S+\.token/.exec(replayed.stdout)!;
  expect(file).toMatch(new RegExp(`^\\.raftlab/failures/2a-initial-election-${SEED}-[0-9a-f]{8}\\.token$`));
  const again = await raftlab(["replay", file, "--impl", impl]);
  const withoutTime = (text: string): string => text.replace(/in \d+\.\d s/g, "");
  expect(withoutTime(again.stdout)).toBe(withoutTime(replayed.stdout));
  expect((await raftlab(["fixed", file, "--impl", impl])).stdout).toContain("Still failing.");
  expect((await raftlab(["replay", "no.token"])).stderr).toContain("There is no file no.token.");
}, 120_000);
