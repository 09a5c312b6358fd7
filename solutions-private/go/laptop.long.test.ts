import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { raftlab } from "../../tester/cli/command.fixture";
import { Trace } from "../../tester/engine/trace/trace";
import { HAS_GO, writeEdition, writeForm } from "./forms.fixture";
import { printsOf, writeLaptop } from "./laptop.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const using = (name: string): GoChange[] => [["raft/election.go", "for !rf.killed {", `for !rf.killed { ${name}()`]];

withGo("a kit limitation gives no grade, and a student's error scores 0", () =>
  inScratchFolder(async (scratch) => {
    const submissions = join(scratch, "class");
    const grades = join(scratch, "grades");
    writeForm(using("make_config"), join(submissions, "course-name"));
    writeEdition(2025, join(submissions, "newer"));
    writeForm(using("nothing"), join(submissions, "typo"));
    await raftlab(["grade", submissions, "--out", grades, "--labs", "3a", "--seeds", "1", "--jobs", "1"]);
    const graded = JSON.parse(readFileSync(join(grades, "grades.json"), "utf8")) as { grades: { labs: unknown[] }[] };
    const gap = (words: string) => ({ status: "fault", because: expect.stringContaining(words) as string });
    expect(graded.grades.map(({ labs }) => labs[0])).toMatchObject([
      gap("This is a limitation of raftlab"),
      gap("has no package kvraft"),
      { status: "rejected" },
    ]);
  }),
);

withGo("environment variables enable debug output in a replay without changing an audit's timing", () =>
  inScratchFolder(async (scratch) => {
    const laptop = writeLaptop(join(scratch, "laptop"));
    const replay = async (...more: string[]) => {
      const file = join(scratch, "trace.jsonl");
      const args = ["replay", "2c/two-servers/1+a150.1-0", "--impl", laptop, "--trace", file, ...more];
      const { code, stderr } = await raftlab(args, { env: { VERBOSE: "1" } });
      const trace = Trace.parse(readFileSync(file, "utf8"));
      const story = trace.events.flatMap(({ kind, atUs }) =>
        kind === "log" ? [] : `${kind} ${Math.round(atUs / 1e3)}`,
      );
      return {
        code,
        said: stderr.replace(/\s+/g, " "),
        story,
        isVerbose: printsOf(trace).join().includes("stands in"),
      };
    };
    const plain = await replay();
    expect(plain).toMatchObject({
      code: 0,
      isVerbose: false,
      story: expect.arrayContaining([expect.stringMatching(/^crash/)]),
    });
    expect(plain.said).toContain("ignores backup/raft.go. tester: The submission has no go.mod");
    expect(await replay("--env", "VERBOSE=1")).toEqual({ ...plain, isVerbose: true });
  }),
);

const SERVES_PROFILES = `import ("log"; "net/http"; _ "net/http/pprof"; "time")
func init() { go func() { log.Fatal(http.ListenAndServe("localhost:6060", nil)) }() }`;

withGo("a program may serve its profiles over HTTP", () =>
  inScratchFolder(async (scratch) => {
    const impl = writeForm([["raft/election.go", 'import "time"', SERVES_PROFILES]], join(scratch, "form"));
    expect(await raftlab(["test", "2a/initial-election", "--impl", impl, "--jobs", "1"])).toMatchObject({ code: 0 });
  }),
);
