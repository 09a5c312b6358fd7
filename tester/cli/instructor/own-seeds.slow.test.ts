/** Tests that a program gets the same seeds on every route, and that no other program gets them. */
import { spawn, spawnSync } from "node:child_process";
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { strFromU8, unzipSync } from "fflate";
import { kitRoot } from "../../base/kit-root";
import { builtPath } from "../../base/outputs";
import { writeWholeFile } from "../../base/whole-file";
import { testIf } from "../../dev/skip.fixture";
import { folderWith, put } from "../../grade/folder/files.fixture";
import { planForProgram, planLabs } from "../../grade/plan";
import { SALT } from "../../grade/salt.fixture";
import { compileIn } from "../../run/gate/compile-in-child";
import { hashCompiledProgram } from "../../run/gate/compiled-hash";
import { THREE, toyRaft } from "../../run/toy.fixture";
import { withSubstitute } from "../../submission/substitute-file";
import { raftlab } from "../command.fixture";
import { endProcess, freePort, HAS_REDIS, startRedis } from "./grade/redis.fixture";

const RAFT = toyRaft(`if (peers.length > 1) throw new Error("too many: " + 300);`);

describe("a program's seeds", () => {
  const [plan] = planLabs([THREE], { key: Buffer.from("a salt"), count: 1 });

  async function seedOf(folder: string, role = "raft", protocol?: string) {
    const compiled = await compileIn({ kind: "none" }, folder, role, { protocol });
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
    return planForProgram(plan, hashCompiledProgram(compiled.program)).tests[0].seeds[0];
  }

  test("change with a constant, a dialect or a hunt, but not with comments, line ends or the folder", async () => {
    const plain = folderWith({ "raft.ts": RAFT });
    const seeds = [
      await seedOf(plain),
      await seedOf(folderWith({ "raft.ts": RAFT.replace("300", "301") })),
      await seedOf(plain, "raft", "raft-no-ops"),
      await seedOf(folderWith({ "raft.ts": RAFT, "hunt.ts": "export {};\n" })),
    ];
    expect(new Set(seeds).size).toBe(seeds.length);
    expect(await seedOf(folderWith({ "raft.ts": `// Mine.\n${RAFT}`.replaceAll("\n", "\r\n") }))).toBe(seeds[0]);
  });

  test("change with the Raft that the course lends", async () => {
    const service = ["server.ts", "client.ts"].map((name) => ({
      name,
      text: readFileSync(join(kitRoot(), "starter", name), "utf8"),
    }));
    const onLent = (text: string) => {
      const files = withSubstitute(service, { name: "raft.ts", text, members: ["start", "getState", "kill"] });
      return seedOf(folderWith(Object.fromEntries(files.map((file) => [file.name, file.text]))), "kv");
    };
    expect(await onLent(RAFT)).not.toBe(await onLent(RAFT.replace("300", "301")));
  });

  testIf(spawnSync("go", ["version"]).status === 0, "no Go")(
    "change with a go.mod that changes the language",
    async () => {
      const raft = `package raft

import "6.5840/labrpc"

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

type Raft struct{ terms []func() int }

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{}
	for i := 0; i < 2; i++ {
		rf.terms = append(rf.terms, func() int { return i })
	}
	return rf
}

func (rf *Raft) GetState() (int, bool)                     { return rf.terms[0](), false }
func (rf *Raft) Start(command interface{}) (int, int, bool) { return 0, 0, false }
func (rf *Raft) Kill()                                     {}
`;
      const under = (version: string) =>
        seedOf(folderWith({ "go.mod": `module 6.5840\n\ngo ${version}\n`, "raft/raft.go": raft }));
      const seed = await under("1.22");
      expect(await under("1.22")).toBe(seed);
      expect(await under("1.21")).not.toBe(seed);
    },
  );
});

describe("the failing run", () => {
  const root = folderWith({ "class/ada/raft.ts": RAFT, "class/bob/raft.ts": RAFT.replace("300", "301") });
  const at = (path: string) => join(root, path);
  const plan = ["--labs", "2a/initial-election", "--salt", SALT, "--sandbox", "none"];
  const tokensIn = (text: string) => [...new Set(text.match(/2a\/initial-election\/\d+/g))];
  const pageTokens = (out: string, name = "ada") =>
    tokensIn(readFileSync(at(`${out}/students/${name}/index.html`), "utf8"));
  const grade = (out: string, ...more: string[]) => raftlab(["grade", at("class"), "--out", at(out), ...plan, ...more]);
  let token: string;

  beforeAll(async () => {
    await grade("whole");
    [token] = pageTokens("whole");
  });

  test("has a seed of this student's own, a timeline, and fails without the salt", async () => {
    expect(token).toMatch(/\/\d{9,}$/);
    expect(pageTokens("whole", "bob")).not.toContain(token);
    const page = readFileSync(at("whole/students/ada/index.html"), "utf8");
    expect(readFileSync(at(`whole/students/ada/${/timelines\/[^"]+/.exec(page)![0]}`), "utf8")).toContain(token);
    expect(await raftlab(["replay", token, "--impl", at("class/ada")])).toMatchObject({ code: 1 });
  });

  test("is the same in shards", async () => {
    for (const shard of [1, 2]) await grade(`shard-${shard}`, "--shard", `${shard}/2`);
    await raftlab(["merge", at("shard-1"), at("shard-2"), "--out", at("merged")]);
    expect(pageTokens("merged")).toEqual([token]);
  });

  testIf(HAS_REDIS, "no Redis")("is the same on a worker of the queue", async () => {
    const port = await freePort();
    const redis = await startRedis(port);
    const queue = ["--queue", `redis://127.0.0.1:${port}`];
    const worker = spawn(process.execPath, [builtPath("cli.js"), "worker", ...queue], {
      cwd: kitRoot(),
      stdio: "ignore",
    });
    try {
      await grade("queued", ...queue);
    } finally {
      await endProcess(worker, "SIGTERM");
      await endProcess(redis, "SIGTERM");
    }
    expect(pageTokens("queued")).toEqual([token]);
  });

  test("is the same in grade-one", async () => {
    expect(tokensIn((await raftlab(["grade-one", at("class/ada"), ...plan, "--write", "junit=-"])).stdout)).toEqual([
      token,
    ]);
  });

  test("is the same in a bundle, which shows it no sooner than the results", async () => {
    await raftlab(["bundle", "gradescope", at("bundle.zip"), ...plan, "--hidden-tests", "after_published"]);
    for (const [name, bytes] of Object.entries(unzipSync(readFileSync(at("bundle.zip")))))
      if (!name.endsWith("/")) writeWholeFile(at(`autograder/source/${name}`), bytes);
    put(at("autograder"), { "submission/raft.ts": RAFT, "source/node-path": process.execPath });
    symlinkSync(join(kitRoot(), "node_modules"), at("autograder/source/node_modules"));
    const env = { PATH: process.env.PATH, AUTOGRADER_ROOT: at("autograder") };
    const { stdout, stderr } = spawnSync("bash", [at("autograder/source/run_autograder")], { env });
    const { tests, ...summary } = JSON.parse(readFileSync(at("autograder/results/results.json"), "utf8"));
    const { visible, after_published: later } = Object.groupBy<string, { visibility: string }>(
      tests,
      (each) => each.visibility,
    );
    expect(tokensIn(JSON.stringify(later))).toEqual([token]);
    const atOnce = [JSON.stringify([summary, visible]), strFromU8(stdout), strFromU8(stderr)].join();
    expect(tokensIn(atOnce)).toEqual(["2a/initial-election/1"]);
  });
});
