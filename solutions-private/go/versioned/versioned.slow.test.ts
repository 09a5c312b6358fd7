/** Runs each Go service once. versioned.long.test.ts has the remaining tests. */
import { HAS_GO } from "../forms.fixture";
import { controller, importing, replica, rsm, shardClerk } from "./form-files";
import { RIGHT_FORMS } from "./right-forms";
import { outcomeOf } from "./runs.fixture";
import { WRONG_FORMS } from "./wrong-forms";
import { testIf } from "../../../tester/dev/skip.fixture";
import { sampled } from "../../../tester/dev/sample.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

sampled(withGo, 2).each([
  [2026, "1a/lost-reply/1"],
  [2025, "1b/lost-reply-of-acquire/1"],
  [2025, "4a/leader-partition/1"],
  [2026, "4c/restart/1"],
  [2025, "5b/lost-replies-of-the-store/1"],
] as const)("the %i edition passes %s", async (year, token) => {
  const { verdict, violation } = await outcomeOf(year, token);
  expect([verdict, violation]).toEqual(["pass", undefined]);
});

sampled(withGo, 4).each([
  [2025, "store-is-emptied-after-the-restore", /S\d boots with the snapshot \{"value":\{"Rows":/],
  [2025, "put-says-maybe-at-the-first-loss", /put\("k".* → never arrived/],
  [2026, "snapshot-index-one-too-low", /boots with the snapshot/],
  [2026, "late-controller-publishes", /C5 in changeConfigTo: put\("config", \{"Num":6.* → OK/],
] as const)("in the %i edition, the failure of %s shows its cause", async (year, name, cause) => {
  const { caughtBy, changes } = WRONG_FORMS.find((form) => form.name === name)!;
  const { violation } = await outcomeOf(year, caughtBy.token, changes);
  expect(violation?.law).toBe(caughtBy.law);
  expect(violation?.evidence?.join("\n")).toMatch(cause);
});

sampled(withGo, 2).each([
  ["watcher-ends-all-submits", "4a/restart-submit/1"],
  ["clerk-queries-in-its-constructor", "5a/join/1"],
])("the correct form %s passes %s", async (name, token) => {
  const { verdict, violation } = await outcomeOf(2025, token, RIGHT_FORMS.find((form) => form.name === name)!.changes);
  expect([verdict, violation]).toEqual(["pass", undefined]);
});

withGo("a layer that the tester's counter doesn't compile with still runs the store and the lock", async () => {
  const renamed = [rsm("func MakeRSM(", "func New("), replica("rsm.MakeRSM(", "rsm.New(")];
  expect((await outcomeOf(2025, "4b/lock/1", renamed)).verdict).toBe("pass");
});

withGo("a controller may give up on a group after 6 s, because MIT's tests keep one down for 2 s", async () => {
  const patient = [
    importing(controller, "time"),
    controller("\tfor {\n", "\tfor began := time.Now(); time.Since(began) < 6*time.Second; {\n"),
    controller("\t\t\treturn false\n\t\t}\n\t}\n", "\t\t\treturn false\n\t\t}\n\t}\n\treturn false\n"),
  ];
  expect((await outcomeOf(2025, "5b/groups-down/1", patient)).verdict).toBe("pass");
});

sampled(withGo, 5).each([
  [50, "return value, version, err", "pass"],
  [5, "return value, version, err", "fail"],
  [50, 'panic("too many tries")', "pass"],
  [5, 'panic("too many tries")', "fail"],
  [50, "for i := 0; i >= 0; i++ {}", "fail"],
])("a clerk may give up in an audit, but only after a long wait: %i rounds, %s: %s", async (rounds, end, verdict) => {
  const get = "{\n\t\tvalue, version, err := ck.ownerOf(key).Get(key)\n";
  const limited = [
    shardClerk("= 50 *", "= 100 *"),
    shardClerk(`for ${get}`, `for round := 0; ; round++ ${get}if !isResult(err) && round == ${rounds} { ${end} }\n`),
  ];
  const token = "5b/crashes-in-a-row/1+q1198.1041.stalls.17034-490000";
  expect((await outcomeOf(2025, token, limited)).verdict).toBe(verdict);
});

withGo("a put may take 32 ms of its own, because MIT's network adds nothing to that", async () => {
  const put = "*reply = submit(kv, *args, rpc.PutReply";
  const slow = [importing(replica, "time"), replica(put, `time.Sleep(32 * time.Millisecond)\n${put}`)];
  expect((await outcomeOf(2025, "4b/speed/1", slow)).verdict).toBe("pass");
});
