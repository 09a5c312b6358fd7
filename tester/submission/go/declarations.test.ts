import { watchedChannels } from "./constructors";
import { declarationsIn } from "./declarations";
import { hasCourseFields, persisterChanges } from "./persister";
import { expectedTypes } from "./registrations";
import { tokensOf } from "./tokens";

test("the names at the top level are found, and no others", () => {
  const source = `package raft
    import ("a"; "b")
    var c, d = e(),
      f
    const (g = 1 +
      h; i
      j, k = 1, 2)
    type (
      l struct { m int }
    )
    func n(o int) { var p int }
    func (q *R) s() interface{} { return nil }
    func (R) t() {}`;
  expect(declarationsIn(tokensOf(source)).map(({ name }) => name)).toEqual("c d g i j k l n R.s R.t".split(" "));
});

test.each([
  ["func (p *Persister) A(b []byte) { p.raftstate = b }", "defer raftlabSaved(&p.raftstate, false);"],
  ["func (p *Persister) A(b []byte) { p.snapshot, p.n = b, 1 }", "defer raftlabSaved(&p.raftstate, true);"],
  ["func (p *Persister) A() bool { q.snapshot = p.snapshot\nreturn p.raftstate == nil }", ""],
  ["func (p *Other) A() { p.snapshot = nil }", ""],
  ["func (p *Persister) RaftStateSize() int { return len(p.raftstate) }", "raftlabSize"],
])("%j is instrumented with %j", (source, added) => {
  expect(
    persisterChanges(tokensOf(source))
      .map(({ text }) => text)
      .join(),
  ).toBe(added);
});

test("only a persister with the course's fields is kept", () => {
  expect(hasCourseFields("type Persister struct { raftstate, snapshot []byte }")).toBe(true);
  expect(hasCourseFields("type Persister struct { state []byte }\nvar raftstate, snapshot int")).toBe(false);
});

test.each([
  ["Op{}", "Op { }"],
  ["&raft.Entry{}", "& raft . Entry { }"],
  ["map[string]Op{}", "map [ string ] Op { }"],
  ["new(Op)", "new ( Op )"],
  ["Local{}", undefined],
  ["command", undefined],
  ["Op{Key: key}", undefined],
])("the registration of %s is announced as %s", (value, announced) => {
  const tokens = tokensOf(`package kv\nimport "6.824/raft"\nfunc a() { labgob.Register(${value}) }`);
  expect(/raftlabExpect\((.*)\)/.exec(expectedTypes(tokens, new Set(["Op"])))?.[1]).toBe(announced);
});

test.each([
  ["func Make(p []*labrpc.ClientEnd, me int, ps *Persister, up Channel) *Raft {}", "up"],
  ["func New(me int, up, aside chan<- ApplyMsg) (*Raft, error) {}", "up"],
  ["func Drain(up chan ApplyMsg) {}", undefined],
  ["func (rf *Raft) With(up chan ApplyMsg) *Raft {}", undefined],
])("in %j the tester watches %s", (source, channel) => {
  expect(watchedChannels(tokensOf(source))[0]?.text).toBe(channel && `raftlabWatch(&${channel});`);
});
