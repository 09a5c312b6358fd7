/** Tests how the build reads and rewrites Go, without compiling it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { interfaceOf } from "../../tester/run/gate/compile";
import { SandboxedToolRunner } from "../../tester/run/gate/tool-runner";
import { summarizeFiles, rewrite, type Rewritten } from "../../tester/go/toolchain/adapter";
import { buildGo } from "../../tester/go/toolchain/build";
import { mayBeNewer } from "../../tester/go/toolchain/newer-names";
import type { BuildSite } from "../../tester/go/toolchain/site";
import { compilePackages, GO_INSIDE, isStandard, toolchain } from "../../tester/go/toolchain/toolchain";
import { GO_CONTROL_FILES } from "../../tester/go/control";
import type { GoFileSummary } from "../../tester/go/file-summary";
import { planBuild } from "../../tester/go/plan";
import { asSubstitute, isSubstitute } from "../../tester/submission/substitute-file";
import { HAS_GO } from "./forms.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

type Texts = Record<string, string>;

const filesOf = (texts: Texts) => Object.entries(texts).map(([name, text]) => ({ name, text }));
const newRunner = () => new SandboxedToolRunner("The build", { kind: "none" }, {});
const build = (texts: Texts) => buildGo(filesOf(texts), { role: "raft", protocol: interfaceOf("raft") }, newRunner());

function onSite<T>(work: (site: BuildSite) => Promise<T>): Promise<T> {
  return inScratchFolder(async (scratch) => work({ go: await toolchain(), scratch, runner: newRunner() }));
}

const summarize = (texts: Texts): Promise<GoFileSummary[]> => onSite((site) => summarizeFiles(filesOf(texts), site));

const HEAD =
  'package raft; import ("encoding/json"; "sync"; "sync/atomic"; "time"; codec "6.824/labgob"; "6.824/labrpc")';

let compiled: string | undefined;

/** Rewrites a file of a service's build. `text` is the result without its line directives. */
function rewritten(code: string, file = "raft/raft.go"): Promise<Rewritten & { text: string }> {
  return onSite(async (site) => {
    const files = filesOf({
      "raft/raft.go": "package raft",
      "kvraft/server.go": "package kvraft",
      [file]: `${HEAD}\n${code}`,
    });
    const plan = planBuild(files, await summarizeFiles(files, site), "kv", {
      kitFile: (path) => readFileSync(join(kitRoot(), GO_INSIDE, path), "utf8"),
      isStandard: (path) => isStandard(site.go, path),
      mayBecomeStandard: () => false,
    });
    compiled ??= await compilePackages(site.go, plan.standard);
    const answer = await rewrite(plan, compiled, "full", site);
    return { ...answer, text: answer.texts[file].replace(/\/\*line :\d+:\d+\*\//g, "") };
  });
}

/** Expects the rewrite to insert exactly the code between each ‹ and ›, apart from scheduling points. */
async function expectInserted(marked: string): Promise<void> {
  const { text } = await rewritten(marked.replace(/‹.*?›/g, ""));
  const lines = marked.replace(/[‹›]/g, "").split("\n");
  expect(
    text
      .replace(/&raftlabLoop\d+|raftlabPass\(\d+\);/g, "")
      .split("\n")
      .slice(1, lines.length + 1),
  ).toEqual(lines);
}

const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, found]) => found);

withGo("scheduling points are at the callers of a lock's wrapper, and at uses of shared state", async () => {
  const { points, text } = await rewritten(`type Raft struct{ mu sync.Mutex; c sync.Cond; me, term int; ch chan int }
    func (rf *Raft) lock() { rf.mu.Lock() }
    func (rf *Raft) run() {
      println(rf.me); rf.term++; rf.lock(); defer rf.mu.Unlock(); rf.c.Wait()
      go func() { rf.ch <- rf.term; select { case <-rf.ch: } }()
    }`);
  expect(points.map(({ kind, subject }) => `${kind} ${subject}`.trim()).join(", ")).toBe(
    "access rf.term, lock rf, return rf.mu, wait rf.c, wake rf.c, start, send rf.ch, select",
  );
  expect(text).toContain("raftlabWait(4,&rf.c)");
});

withGo("a summary has the top-level names", async () => {
  const [summary] = await summarize({
    "src/raft/raft.go": `package raft
      var a, b = c(); const (d = 1; e); type Hook func() bool
      func (rf *Raft) ticker() { later := func() {} }
      func größe() int { return 1 }`,
  });
  expect(summary.declared).toEqual(["a", "b", "d", "e", "Hook", "Raft.ticker", "größe"]);
});

withGo("config.go keeps only the additions that the student uses, on their lines and with their imports", async () => {
  const config = `package raft
    import ("testing"; "log"; quiet "io"; "time")
    var logger = log.New(sink, "", 0)
    var sink = quiet.Discard
    var unused = time.Now()
    func randstring(n int) string { return "" }
    type config struct{ t *testing.T }
    func dump(cfg *config) {}`;
  const keptFor = async (code: string) =>
    (await summarize({ "raft/raft.go": `package raft\n${code}`, "raft/config.go": config })).at(1)?.text;
  expect(await keptFor("func f(dump int) { logger.Print(randstring(dump), x.unused) }")).toBe(
    'package raft;import log "log";import quiet "io";\n\nvar logger = log.New(sink, "", 0);\nvar sink = quiet.Discard;\n',
  );
  expect(await keptFor("var logger = 1")).toBeUndefined();
});

withGo("each loop counts its iterations according to whether it may be waiting", () =>
  expectInserted(`type Raft struct { mu sync.Mutex; dead int32; applied, commit int }
    func (rf *Raft) killed() bool { return rf.flag() == 1 }
    func (rf *Raft) flag() int32 { return atomic.LoadInt32(&rf.dead) }
    func LoadNext(x int) int { return x + 1 }
    func f(rf *Raft, n int, done bool, from time.Time, granted chan bool) {
      for i := 0; i < n; i++ {‹raftlabTurn();›}
      for x := []int{1}; len(x) > 0; x = x[1:] {‹raftlabTurn();›}
      for range []struct{ a int }{{1}} {‹raftlabTurn();›}
      for {‹raftlabCompute();›}
      for i := 0; i < n; {‹raftlabCompute();› i = LoadNext(i) }
      for i := 0; i < n; i++ {‹raftlabCompute();› rf.killed() }
      for rf.applied < rf.commit {‹raftlabCompute();› rf.mu.Lock(); rf.applied++ }
      for rf.applied < rf.commit {‹raftlabCompute();› rf.mu.Lock(); rf.applied = rf.applied + 1 }
      for !rf.killed() {‹raftlabPoll();›}
      for i := 0; time.Since(from) < 1; i++ {‹raftlabPoll();›}
      for i := 0; !done; i++ {‹raftlabPoll();› rf.mu.Lock() }
      for n < 2 {‹raftlabPoll();› select { case <-granted: n++; default: } }
      again: if !done { ‹raftlabPoll();›goto again }
    }`),
);

withGo("only the functions that run as goroutines yield at their start", () =>
  expectInserted(`type Raft struct{}
    func (rf *Raft) a() {‹raftlabBegin();› go func() {‹raftlabBegin();›}(); go rf.a(); go b() }
    func b() (int, error) {‹raftlabBegin();›}
    func a() {}`),
);

withGo("only labgob's encoder gets the names of values", () =>
  expectInserted(`func a(e *codec.LabEncoder, rf struct{ log []int; term int }) {
      e.Encode‹As›(‹"log", ›rf.log[1:]); e.Encode‹As›(‹"term", ›int64(rf.term)); e.Encode(len(rf.log))
      { e := json.NewEncoder(nil); e.Encode(rf.log) }
    }`),
);

withGo("a persister's methods report their saves, and a Raft's constructors their channel", () =>
  expectInserted(`type Persister struct { raftstate, snapshot []byte; n int }
    func (p *Persister) A(b []byte) {‹defer raftlabSaved(&p.raftstate, false);› p.raftstate = b }
    func (p *Persister) B(b []byte) {‹defer raftlabSaved(&p.raftstate, true);› p.snapshot, p.n = b, 1 }
    func (p *Persister) C(q *Persister) { q.snapshot = p.snapshot }
    type (Raft struct{ snapshot []byte }; ApplyMsg struct{}; Channel chan ApplyMsg)
    func Make(p []*labrpc.ClientEnd, me int, ps *Persister, up Channel) *Raft {‹raftlabWatch(&up);›}
    func New(me int, up, aside chan<- ApplyMsg) (*Raft, error) {‹raftlabWatch(&up);›}
    func Drain(up chan ApplyMsg) {}
    func (rf *Raft) With(up chan ApplyMsg) *Raft { rf.snapshot = nil }`),
);

withGo("a registered type is announced if it is visible at the top level", async () => {
  const values = ["Op{Key: key}", "new(Op)", "map[string]time.Time{}", "Local{}", "command"];
  const { text } = await rewritten(`type Op struct{ Key string }; type Local int
    func a(key string, command any) { type Local struct{}; ${values.map((each) => `codec.Register(${each})`).join(";")} }`);
  expect(captures(text, /var value (\S+); raftlabExpect/g)).toEqual(["Op", "*Op", "map[string]time.Time"]);
});

withGo("a number isn't a counter if its size matters", async () => {
  const { text } = await rewritten(`var id, leader, gauge, index, flag, total, slot, delay, length, rounds, phase int
    var small int8; var once atomic.Int32; type Clerk struct{ id, slot int }
    func f(list []int) {
      id++; leader = (leader + 1) % 3; gauge++; gauge--; flag = 1; total += len(list)
      if id <= 0 { id = 1 }
      index++; at := index - 1; list[at] = id
      slot++; ck := Clerk{id, slot}; list[ck.slot] = list[ck.id%3]
      delay++; time.Sleep(time.Duration(delay) * time.Millisecond)
      length++; list = make([]int, length)
      rounds++; for i := 0; i < rounds; i++ {}
      phase++; switch phase { case 1: }; switch ck.id { case id: }
      if small++; small > 9 || once.CompareAndSwap(0, 1) { once.Add(1) }
    }`);
  expect(captures(text, /raftlabGlobal\(&(\w+), true/g)).toEqual(["id"]);
});

withGo("a duration isn't a counter, because its values are as large as a range", () =>
  expectInserted(`type Raft struct{ idle time.Duration; ticks int }
    func (rf *Raft) tick() {
      if rf.idle += 10 * time.Millisecond; rf.idle == time.Second { rf.idle = 0 }
      if rf.ticks++; ‹raftlabCount(raftlabNumber(›rf.ticks‹))› == ‹raftlabNumber(›100‹)› { rf.ticks = 0 }
    }`),
);

withGo("a function reports the globals whose ids may repeat", async () => {
  const { text } = await rewritten(
    `type source struct{ last int }; func (s *source) next() int { s.last++; return s.last }
    var id, level, ring, wraps int; var names, byKind map[string]int; var ids chan int; var mu sync.Mutex
    var early source; var late *source; var many [3]source; var table sync.Map
    var closure = func() func() int { n := 0; return func() int { n = (n + 1) % 99; return n } }()
    func f() {
      mu.Lock(); id++; level = names["a"]; early.next()
      ring = (ring + 1) % 99; wraps++; wraps = 0; byKind["a"]++; <-ids; late = new(source); many[0].next(); table.Clear(); closure()
    }`,
    "kvraft/server.go",
  );
  expect(captures(text, /OwnCopy\("(\w+)/g).join(" ")).toBe("ring wraps byKind ids late many table closure");
});

withGo("the additions to a substitute config.go stay secret", async () => {
  const summaries = await summarize({
    "raft/raft.go": asSubstitute("package raft; var _ = secret"),
    "raft/config.go": asSubstitute('package raft; import "testing"; func secret() {}'),
  });
  expect(summaries.map(({ text }) => isSubstitute(text))).toEqual([true, true]);
});

withGo("a constructor that only reads settings isn't repeated", async () => {
  const code = `var level int; var start time.Time; func init() { level, start = 1, time.Now() }
    func debug() { println(level, time.Since(start)) }; func MakeClerk() { debug() }`;
  expect((await rewritten(code)).text).not.toContain("NeedPredecessors");
  expect((await rewritten(`${code}; func raise() { level++ }`)).text).toContain("NeedPredecessors");
});

withGo("only a name that the standard library may gain is reported as unknown", async () => {
  const { unknown } = await rewritten(`func f(group *sync.WaitGroup, own struct{ sync.Mutex }, end labrpc.ClientEnd) {
    time.Later(); group.Later(); _ = sync.Pool{Later: 1, Nwe: nil}
    time.Slep(1); group.Wiat(); atomic.AbdInt32()
    time.later(); time.NOW(); group.WAIT(); own.Later(); end.Later(); labrpc.Later(); nothing.Later(); group.Wait() }`);
  expect(unknown.filter(mayBeNewer).map(({ name }) => name)).toEqual([
    "time.Later",
    "sync.WaitGroup.Later",
    "sync.Pool.Later",
  ]);
});

withGo.each([
  ['import "strings"; var _ = strings.Later("")', "strings.Later"],
  [
    'import "sync"; func f(g *sync.WaitGroup) { a := 1; g.Later(func() { b := a; println(b) }) }',
    "sync.WaitGroup.Later",
  ],
  [
    `import "sort"; func f() { a := 1; for b := range sort.Later(a) { println(b) }${"\nsort.Later()".repeat(12)} }`,
    "sort.Later",
  ],
  ['import "testing/later"; func f(a later.T) { b := 1; a.Run(later.New(b)) }', "the package testing/later"],
  ['import "math/rand/v9"; var _ = rand.Int()', "the package math/rand/v9"],
  ['import ("os"; "sync"); var _ sync.Later[os.File]', "sync.Later"],
])("%s gives no grade, although go.mod names an old version", async (code, name) => {
  await expect(build({ "go.mod": "module m\ngo 1.18", "raft/raft.go": `package raft\n${code}` })).rejects.toThrow(
    new RegExp(`^raft/raft.go:2 uses ${name}, which .* doesn't have, so there is no grade`),
  );
});

withGo.each([
  ['import "fmtt"', 'imports "fmtt"'],
  ['import "time"; var _, _ = time.Later, time.Sleap', "undefined: time.Sleap"],
  ['import "testing/later"; var _, _ = later.A, missing', "undefined: missing"],
  ['import "C"', 'imports "C"; a submission may import only'],
  ['import "raftlab/host"', "a submission may import only"],
  ['import "6.824/raft"', "creates an import cycle"],
  ["//go:linkname a runtime.b\nvar a int", "uses //go:linkname, which isn't allowed"],
  ["func f() { for { ) } }", "syntax error"],
])("%j is the student's error", async (code, words) => {
  expect(await build({ "raft/raft.go": `package raft\n${code}` })).toMatchObject({
    problems: [{ file: "raft/raft.go", line: 2, text: expect.stringContaining(words) as string }],
  });
});

withGo.each(["var _ = votse", "func f() { g() { }"])("%j is an error even if go.mod names Go 1.27", async (code) => {
  expect(await build({ "go.mod": "module m\ngo 1.27", "raft/raft.go": `package raft\n${code}` })).toMatchObject({
    ok: false,
  });
});

withGo("an outside module gives no grade", async () => {
  const building = build({ "raft/raft.go": 'package raft\nimport "example.com/other"' });
  await expect(building).rejects.toThrow('"example.com/other", which raft/raft.go:2 imports, so there is no grade');
});

withGo("a file without a package clause is left to the compiler", async () => {
  expect(await build({ "raft/raft.go": "```go\npackage raft\n```" })).toMatchObject({ ok: false });
});

withGo("a program quotes no loop of the course's Raft, and a persister with other fields is replaced", async () => {
  const built = await build({
    "raft/raft.go": asSubstitute(GO_CONTROL_FILES["raft/raft.go"]),
    "raft/own.go": "package raft\nfunc f() { for {} }",
    "raft/persister.go": "package raft\ntype Persister struct{ state []byte }",
  });
  expect(built).toHaveProperty("program.go.loops", { "raft/own.go:2": "func f() { for {} }" });
});

const UNFORMATTED = `package raft
import ("sync"; "6.5840/labrpc")
type condition = *sync.Cond
type box[T any] struct { sync.RWMutex; *labrpc.ClientEnd; once sync.Once; a sync.Cond; b condition; c chan T; n int }
type embeds struct{ *sync.Cond }
func (b *box[T]) each(yield func(T) bool) {for v := range b.c {b.n++;if !yield(v) {return}}}
func (b *box[T]) f(e embeds) T {
  for b.n == 0 {b.a.Wait()}
  for range b.c {b.b.Wait();e.Wait()}
  go func(){(*b.b).
    Wait()}()
  for range b.each {b.RLock();defer b.RUnlock()}
  b.once.Do(func(){b.n++})
  if b.TryLock() {defer (*sync.RWMutex).Unlock(&b.RWMutex)} else if b.n++; b.n > 1 {goto again}
  go b.Call(
    "Raft.Ping", &b.n, nil,
  )
  switch b.n {case 1:b.n++;fallthrough;default:b.a.Wait()}
again:
  b.a.Wait()
outer:
  for b.n > 0 {inner:select {case <-b.c:break inner;default:continue outer}}
  select {case v := <-b.c:return v}
}
var _ = (*box[int]).f`;

withGo(
  "scheduling points fit into any statement, and a student can't avoid them with a substitute file's marker",
  async () => {
    const built = await build({ ...GO_CONTROL_FILES, "raft/box.go": asSubstitute(UNFORMATTED) });
    const wake = expect.objectContaining({ file: "raft/box.go", line: 8, kind: "wake" }) as unknown;
    expect(built).toHaveProperty("program.go.points", expect.arrayContaining([wake]));
  },
);

const TESTER = {
  "raft/config.go": `package raft\nimport "testing"\ntype config struct{ t *testing.T }\nfunc check(t *testing.T) {}`,
  "raft/own_test.go": `package raft\nimport "testing"\nfunc least() int { return limit }\nfunc TestOwn(t *testing.T) {}`,
  "raft/test_test.go": "package raft\nconst limit = 1",
};

const withDump = (code: string) => build({ ...GO_CONTROL_FILES, ...TESTER, "raft/dump.go": `package raft\n${code}` });

withGo("code that needs the course's tester is dropped if no server can reach it", async () => {
  const built = await withDump(`import ("fmt"; "log"; "6.5840/labrpc"; "6.5840/porcupine")
    var current, other *config; type wrapper struct{ *config }; func (w wrapper) Show() {}
    type watcher struct { cfg *config; n int }
    func (w *watcher) Show() { log.Print(w.cfg.rafts) }
    func show(cfg *config) {
      for _, peer := range cfg.rafts { fmt.Println(peer.me) }
    }
    func showAll() { show(current); check(nil); TestOwn(nil) }
    func (cfg *config) Dump() {}
    func (rf *Raft) Dump(cfg *config) {}
    func (rf *Raft) dump() { showAll() }
    func network() (*labrpc.Network, porcupine.Model) { return labrpc.MakeNetwork(), porcupine.Model{} }
    type state struct { cfg *config; log int }
    func (rf *Raft) Wait(config int) { log := state{log: least()}; for log.log < config {} }`);
  expect(built).toHaveProperty(["program", "go", "loops", "raft/dump.go:15"], expect.stringContaining("Wait"));
});

withGo.each([
  ["func (rf *Raft) Ping(a, b *int) { show() }; func show() { make_config() }", "raft.make_config"],
  ["func init() { check(nil) }", "raft.check"],
  ['import "6.5840/porcupine"; func init() { porcupine.Check() }', "the course's package 6.5840/porcupine"],
])("%j needs the tester while a server runs, so it gives no grade", async (code, name) => {
  await expect(withDump(code)).rejects.toThrow(`raftlab lacks ${name}, which raft/dump.go:2 `);
});

withGo("a mistake beside code for the tester is still the student's error", async () => {
  expect(await withDump("func show(cfg *config) {}\nfunc unused() { shwo() }")).toMatchObject({
    problems: [{ line: 3, text: "undefined: shwo" }],
  });
});

withGo("a mistake in such code is the student's error too", async () => {
  expect(await withDump("func show(cfg *config) { shwo(cfg.n) }")).toMatchObject({
    problems: [{ line: 2, text: "undefined: shwo" }],
  });
});

withGo("an error that only follows from the missing tester is no mistake", async () => {
  const built = await withDump(`import ("testing"; "6.5840/labrpc"; "6.5840/porcupine")
    type wrapper struct{ *config }; type deeper struct{ wrapper }; type stopper interface{ cleanup() }
    func count(w deeper) int { var s stopper = w; s.cleanup(); w.cleanup(); return len(w.rafts) }
    func local(cfg *config) { w := struct{ *config }{config: cfg}; _ = w.n }
    func kinds(cfg *config) { switch v := cfg.logs[0].(type) { case int: _ = v }; x, ok := cfg.logs[1]; cfg.one(x, ok) }
    func made(t *testing.T, n int) { i := 1; _ = config{t: t, n: n, logs: {i: nil}}; _ = []porcupine.Operation{{Input: i}} }
    func each(cfg *config) { for i, rf := range cfg.rafts { go cfg.start1(i, func() { rf.Kill() }) } }
    func cut(net *labrpc.Network) { name := 1; net.Enable(name, false) }`);
  expect(built).not.toHaveProperty("problems");
});
