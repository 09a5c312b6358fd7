/**
 * Generates the Go file that the build adds to each of a submission's packages. The rewritten source
 * (inside/adapter/rewrite/) calls helpers such as `raftlabPass`, and this file forwards them to the package
 * raftlab/realm, the kit's runtime inside each server's Go instance.
 */

const HELPERS = `type raftlabLoop = raftlabGuest.Loop
func raftlabExpect(values ...any) { raftlabGuest.Expect(values) }
func raftlabWatch(channel any) { raftlabGuest.Watch(channel) }
func raftlabSending(channel any) int { return raftlabGuest.Sending(channel) }
func raftlabSent(number int) { raftlabGuest.Sent(number) }
func raftlabSelected() { raftlabGuest.Selected() }
func raftlabNeedPredecessors() { raftlabGuest.NeedPredecessors() }
func raftlabGlobal(pointer any, isCounter bool) { raftlabGuest.Global(pointer, isCounter) }
func raftlabCounterField(names string, index int) { raftlabGuest.CounterField(names, index) }
type raftlabNumber = float64
func raftlabCount(value float64) float64 { return raftlabGuest.Count(value) }
func raftlabOwnCopy(global string) { raftlabGuest.OwnCopy(global) }
func raftlabBegin() { raftlabGuest.Begin() }
func raftlabPass(point int) { raftlabGuest.Pass(point) }
var raftlabWait = raftlabGuest.Wait
func raftlabTurn() { raftlabGuest.Turn() }
func raftlabCompute(loop *raftlabLoop) { raftlabGuest.Compute(loop) }
func raftlabPoll(loop *raftlabLoop) { raftlabGuest.Poll(loop) }
var raftlabNotify = raftlabGuest.Notify
var raftlabNotifyContext = raftlabGuest.NotifyContext
var raftlabStartProfile = raftlabGuest.StartProfile
var raftlabNoFlag = raftlabGuest.NoFlag
`;

const PERSISTER_HELPERS = `func RaftlabPersister() *Persister {
  ps := MakePersister()
  raftlabGuest.Mount(&ps.raftstate, &ps.snapshot)
  return ps
}
func raftlabSaved(state *[]byte, setsSnapshot bool) { raftlabGuest.Saved(state, setsSnapshot) }
func raftlabSize(bytes []byte) int { return raftlabGuest.SizeOf(bytes) }
`;

/** Returns the file's text. Its first line lets it use generics, regardless of the version in go.mod. */
export function generateGlue({ name, hasPersister }: { name: string; hasPersister: boolean }): string {
  const head = `//go:build go1.21\npackage ${name}\nimport raftlabGuest "raftlab/guest"\n`;
  return head + HELPERS + (hasPersister ? PERSISTER_HELPERS : "");
}
