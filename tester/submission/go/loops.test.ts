import { pollingFunctions, loopsIn } from "./loops";
import { tokensOf } from "./tokens";

const FUNCTIONS = `func (rf *Raft) killed() bool { return rf.flag() == 1 }
func (rf *Raft) flag() int32 { return atomic.LoadInt32(&rf.dead) }
func next(x int) int { return x + 1 }`;

test.each([
  ["for i := 0; i < n; i++ @{\n}", "counted"],
  ["for _, x := range []int{1, 2} @{\n}", "counted"],
  ["for x := []int{1}; len(x) > 0; x = x[1:] @{\n}", "counted"],
  ["for range []struct{ a int }{{1}} @{}; next()", "counted"],
  ["for @{\n}", "computes"],
  ["for i := 0; i < n; @{ i = next(i) }", "computes"],
  ["for func() bool { return '{' == \"for {\"[0] }() @{ // for {\n}", "computes"],
  ["for i := 0; i < n; i++ @{ rf.killed() }", "computes"],
  ["for rf.applied < rf.commit @{ rf.mu.Lock(); rf.applied++ }", "computes"],
  ["for !rf.killed() @{ a() }", "polls"],
  ["for i := 0; time.Since(from) < pause; i++ @{\n}", "polls"],
  ["for i := 0; !done; i++ @{ mu.Lock() }", "polls"],
  ["for votes < 2 @{ select { case <-granted: votes++; default: } }", "polls"],
  ["again: if !done { @goto again }", "polls"],
])("the loop in %j starts at the @ and is classified as %s", (marked, kind) => {
  const loops = loopsIn(tokensOf(marked.replace("@", "")), pollingFunctions([tokensOf(FUNCTIONS)]));
  expect(loops.map((loop) => [loop.start.at, loop.kind])).toEqual([[marked.indexOf("@"), kind]]);
});
