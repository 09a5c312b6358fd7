/**
 * Generates the Go file that the build adds to each of a submission's packages. The rewritten source
 * (inside/adapter/rewrite/) calls helpers such as `raftlabPass`, and this file forwards them to the package
 * raftlab/realm, the kit's runtime inside each server's Go instance.
 */

const HELPERS = `type raftlabLoop = raftlabRealm.Loop
func raftlabExpect(values ...any) { raftlabRealm.Expect(values) }
func raftlabWatch(channel any) { raftlabRealm.Watch(channel) }
func raftlabSending(channel any) int { return raftlabRealm.Sending(channel) }
func raftlabSent(number int) { raftlabRealm.Sent(number) }
func raftlabSelected() { raftlabRealm.Selected() }
func raftlabNeedPredecessors() { raftlabRealm.NeedPredecessors() }
func raftlabGlobal(pointer any, isCounter bool) { raftlabRealm.Global(pointer, isCounter) }
func raftlabCounterField(names string, index int) { raftlabRealm.CounterField(names, index) }
type raftlabNumber = float64
func raftlabCount(value float64) float64 { return raftlabRealm.Count(value) }
func raftlabOwnCopy(global string) { raftlabRealm.OwnCopy(global) }
func raftlabBegin() { raftlabRealm.Begin() }
func raftlabPass(point int) { raftlabRealm.Pass(point) }
var raftlabWait = raftlabRealm.Wait
func raftlabTurn() { raftlabRealm.Turn() }
func raftlabCompute(loop *raftlabLoop) { raftlabRealm.Compute(loop) }
func raftlabPoll(loop *raftlabLoop) { raftlabRealm.Poll(loop) }
type raftlabInteger = int64
func raftlabBound(bound int64) int64 { return raftlabRealm.Bound(bound) }
func raftlabDrawn(value int64) int64 { return raftlabRealm.Drawn(value) }
func raftlabFraction(value float64) float64 { return raftlabRealm.Fraction(value) }
var raftlabNotify = raftlabRealm.Notify
var raftlabNotifyContext = raftlabRealm.NotifyContext
var raftlabStartProfile = raftlabRealm.StartProfile
var raftlabNoFlag = raftlabRealm.NoFlag
`;

const PERSISTER_HELPERS = `func RaftlabPersister() *Persister {
  ps := MakePersister()
  raftlabRealm.Mount(&ps.raftstate, &ps.snapshot)
  return ps
}
func raftlabSaved(state *[]byte, setsSnapshot bool) { raftlabRealm.Saved(state, setsSnapshot) }
func raftlabSize(bytes []byte) int { return raftlabRealm.SizeOf(bytes) }
`;

/** Returns the file's text. Its first line lets it use generics, regardless of the version in go.mod. */
export function generateGlue({ name, hasPersister }: { name: string; hasPersister: boolean }): string {
  const head = `//go:build go1.21\npackage ${name}\nimport raftlabRealm "raftlab/realm"\n`;
  return head + HELPERS + (hasPersister ? PERSISTER_HELPERS : "");
}
