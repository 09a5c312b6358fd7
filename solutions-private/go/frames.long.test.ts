/** Tests what the instrumented build of a Go program reports, and the code frames that come from it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { findScenario } from "../../tester/course/registry";
import type { Inspected } from "../../tester/engine/trace/inspected";
import { withRunReport } from "../../tester/explain/explain";
import { parseReports } from "../../tester/explain/replay/probed";
import { Recording } from "../../tester/explain/replay/recording";
import { locateStall } from "../../tester/explain/stuck/held-threads";
import { buildCodeContext } from "../../tester/report/code-context";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { runOnce } from "../../tester/run/run-once";
import { runSuite } from "../../tester/run/suite-in-children";
import { loadProgram } from "../../tester/submission/load";
import { changedReference, HAS_GO, writeForm } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const SCENARIO = findScenario("2a", "initial-election")!;

/** Adds a file to the reference, and starts one of its functions at each boot. */
function adding(text: string, call: string): GoChange[] {
  return [
    ["raft/added.go", "", text],
    ["raft/raft.go", "\treturn rf\n", `\tgo ${call}\n\treturn rf\n`],
  ];
}

withGo("an instrumented build makes the same run, and reports its values and waits", () =>
  inScratchFolder(async (folder) => {
    const awkward = readFileSync(join(__dirname, "awkward", "awkward.go"), "utf8");
    const operands = `
func reached() bool { return false }
func skipped() bool { return true }
type record struct { list []int; since time.Time; a, b int }
func writes(r *record) {
	r.list = append(r.list, 4, 5)
	r.a, r.b = 0, 7
	r.list[r.a+1] = 6
	r.since = time.Unix(3, 250e6)
	r.a, r.list[r.a] = 9, 8
}
func operands(n int) bool { return n < 0 && skipped() || reached() || n > 0 || skipped() }
`;
    writeForm(
      adding(awkward + operands, 'func() { operands(1); writes(&record{}); awkward(make(chan int), "text") }()'),
      folder,
    );
    const run = async (isInstrumented: boolean) => {
      const compiled = await compileIn({ kind: "none" }, folder, "raft", { isInstrumented });
      if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
      const states: Inspected[] = [];
      const { outcome } = await runOnce(await loadProgram(compiled.program), SCENARIO, 1, "", { states });
      return { outcome, states, probes: compiled.program.probes };
    };
    const plain = await run(false);
    const { outcome, states, probes } = await run(true);
    expect([outcome.traceHash, plain.probes]).toEqual([plain.outcome.traceHash, undefined]);
    expect(states.filter(({ ran }) => ran === undefined)).toEqual([]);
    const reports = states.flatMap(({ probed = "" }) => parseReports(probed, probes!));
    const said = reports.map(
      ({ probe, result }) => `${probe.text}: ${result.replace(/^([+-])\d+ ?(?= |$|[a-z])/, "$1")}`,
    );
    expect(said).toEqual(
      expect.arrayContaining([
        "state: cross",
        "state == cross: true",
        "len(list): 1",
        "hook(sign(n)): 2",
        "range ch: +channel",
        "time.Sleep(time.Millisecond): +timer",
        expect.stringMatching(/\.Call\(.*: \+reply 1$/),
      ]),
    );
    const written = reports.filter(({ probe }) => probe.kind === "write" && probe.text.startsWith("r."));
    const values = ["[4, 5]", "0", "7", "6", "00:00:03.250", "9", ""];
    expect(written.slice(0, values.length).map(({ result }) => result)).toEqual(values);
    expect(said).toContain("reached: ");
    expect(said).not.toContain("skipped: ");
    expect(said.filter((each) => each.startsWith("range ch: ")).at(-1)).toMatch(/: -/);
  }),
);

/** Plays one run of the reference with an added file, and returns its recording. */
async function recordingWith(text: string, call: string, edits = ""): Promise<Recording> {
  const compiled = await inScratchFolder((folder) =>
    compileIn({ kind: "none" }, writeForm(adding(text, call), folder), "raft", { isInstrumented: true }),
  );
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const states: Inspected[] = [];
  const { trace } = await runOnce(await loadProgram(compiled.program), SCENARIO, 1, edits, { states });
  return new Recording(trace.events, states, compiled.program);
}

const CHOOSER = `package raft
import ("fmt"; "time")
type pair struct{ Left, Right int }
func (rf *Raft) left() int { rf.mu.Lock(); defer rf.mu.Unlock(); return rf.currentTerm }
func (rf *Raft) right() int {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm
}
func (rf *Raft) choose() {
	closed := make(chan bool)
	close(closed)
	for {
		time.Sleep(20 * time.Millisecond)
		select {
		case <-closed: rf.peers[(rf.me+1)%3].Call("Raft.Note", &pair{}, &pair{})
		case <-closed:
		}
		left := rf.left()
		right := rf.right()
		_ = fmt.Sprint(pair{left, right})
	}
}
func (rf *Raft) Note(args, reply *pair) {}
`;

withGo(
  "a recording follows a select with two ready cases, names unnamed fields, and knows a stall's caller",
  async () => {
    const run = await recordingWith(CHOOSER, "rf.choose()", "q26.550.stall-sweep");
    expect(run.events.filter(({ n }) => run.lines.turnAt(n)?.isLost)).toEqual([]);
    expect(run.structure.probes).toContainEqual(expect.objectContaining({ kind: "field", text: "Right", line: 21 }));
    const stalls = run.events.filter((event) => event.kind === "stall");
    const inHelper = stalls.find(({ place }) => place === "raft/added.go:6")!;
    expect(locateStall(run, inHelper)?.probe).toMatchObject({ line: 20, text: "rf.right" });
  },
);

/** Only the instrumented copy allocates in `boxed`. The first collection lets the notes overtake `count++`. */
const LITTERER = `package raft
import "time"
type box struct{ Count int }
var garbage []byte
func boxed(count int) *box { return &box{count} }
func (rf *Raft) litter() {
	for count := 0; ; count++ {
		time.Sleep(20 * time.Millisecond)
		for peer := range rf.peers {
			go func(peer int) { rf.peers[peer].Call("Raft.Note", &box{count}, &box{}) }(peer)
		}
		for i := 0; i < 300; i++ { count += boxed(0).Count }
		garbage = make([]byte, 400_000)
		count++
	}
}
func (rf *Raft) Note(args, reply *box) {}
`;

withGo("a recording follows a program whose garbage is collected at other times in the copy", async () => {
  const run = await recordingWith(LITTERER, "rf.litter()");
  expect(run.events.filter(({ kind }) => kind === "send").length).toBeGreaterThan(300);
  expect(run.events.filter(({ n }) => run.lines.turnAt(n)?.isLost).length).toBe(0);
});

withGo("a log behind an interface is read", () =>
  inScratchFolder(async (folder) => {
    const store = `package raft
type journal interface{ size() int }
type store struct { owner *Raft; entries []LogEntry }
func (s *store) size() int { return len(s.entries) }`;
    const files = changedReference([
      ["raft/store.go", "", store],
      ["raft/raft.go", "\tlog               []LogEntry", "\tlog journal"],
      ["raft/raft.go", "\trf.committed = ", "\trf.log = &store{owner: rf}\n\trf.committed = "],
    ]);
    const opened = (text: string): string => text.replaceAll(/rf\.log\b(?! = &)/g, "rf.log.(*store).entries");
    const changes = files.map(({ name, text }): GoChange => [name, "", opened(text)]);
    const compiled = await compileIn({ kind: "none" }, writeForm(changes, folder), "raft");
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
    const states: Inspected[] = [];
    await runOnce(await loadProgram(compiled.program), findScenario("2b", "basic-agreement")!, 1, "", { states });
    const fields = states.map((state) => state.fields).join();
    expect(fields).toMatch(/"log":\[1,\{[^}]*"command":"set /);
    expect(new Set(fields.match(/Raft\.log[\w.]*/g))).toEqual(new Set(["Raft.log.entries"]));
  }),
);

withGo.each([
  [
    "if rf.me >= 0 {\nreturn\n}",
    6,
    /^Since .*, S\d has waited at .* for rf.mu. .* added.go:4 .*passed added.go:6 without/,
  ],
  ["full := make(chan int)\nfull <- 1", 6, /still holds it while it waits at added.go:6 to send on full.$/],
  ["println()\nrf.GetState()", 6, /The same goroutine locked it at added.go:4 at .*, and still holds it.$/],
])("the frame shows what keeps a lock: %j", (body, line, sentence) =>
  inScratchFolder(async (impl) => {
    const code = `package raft\nimport "time"\nfunc (rf *Raft) keep() { time.Sleep(time.Millisecond)\nrf.mu.Lock()\n${body}\nrf.mu.Unlock()\n}`;
    writeForm(adding(code, "rf.keep()"), impl);
    const seeds = { kind: "range", first: 1, last: 1 } as const;
    const options = { impl, scenarios: [SCENARIO], seeds, base: 1, edits: "", jobs: 1, keepGoing: false };
    const { scenarios } = await runSuite({ ...options, inspects: "failed" });
    const { site, stuck } = buildCodeContext(withRunReport(scenarios[0]));
    expect([site?.file, site?.line, stuck]).toEqual(["raft/added.go", line, [expect.stringMatching(sentence)]]);
    // The instrumented copy may stop before the run does.
    const states = scenarios[0].states!.map((state, i, all) =>
      i < 0.9 * all.length ? state : { ...state, ran: undefined },
    );
    expect(buildCodeContext(withRunReport({ ...scenarios[0], states })).stuck).toEqual(stuck);
  }),
);

withGo("a lock's holder is named although no call of the tester hangs, and the demand runs out within a second", () =>
  inScratchFolder(async (impl) => {
    const reading = "\treturn rf.currentTerm, rf.role == leader";
    const deposed = "\tif rf.role == leader {\n\t\trf.resetElectionTimer()\n";
    const changes: GoChange[] = [
      ["raft/raft.go", `\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n${reading}`, reading],
      ["raft/raft.go", deposed, `${deposed}unread := make(chan bool)\nunread <- true\n`],
    ];
    writeForm(changes, impl);
    const seeds = { kind: "range", first: 1, last: 1 } as const;
    const scenarios = [findScenario("2a", "re-election")!];
    const options = { impl, scenarios, seeds, base: 1, edits: "", jobs: 1, keepGoing: false };
    const [result] = (await runSuite({ ...options, inspects: "failed" })).scenarios;
    expect(buildCodeContext(withRunReport(result)).stuck).toEqual([expect.stringMatching(/to send on unread\.$/)]);
  }),
);
