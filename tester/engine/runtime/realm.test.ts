import { programOf, raftWith } from "./lone-server.fixture";
import { misuse } from "./mailbox";
import { LoadedProgram } from "./realm";

/** Returns what the host reads from a tampered realm that exposes this outbox and count. */
async function collectFrom(outbox: unknown[], count: unknown): Promise<unknown> {
  const realm = new LoadedProgram(await programOf({ "raft.ts": raftWith("") })).realm();
  Object.defineProperty(realm, "entryPoints", { value: { outbox, collect: () => count } });
  return realm.collect();
}

const state = ["state", 3, true] as const;

test("an invalid effect is a misuse; earlier effects are kept and later ones are dropped", async () => {
  expect(await collectFrom([state, state], 1)).toEqual([state]);
  expect(await collectFrom([state, ["dance", 1], state], 3)).toEqual([
    state,
    misuse("its requests to the tester are of an unknown kind"),
  ]);
  expect(await collectFrom([state], Infinity)).toEqual([state, misuse("its requests to the tester can't be read")]);
});

test.each([undefined, "1", {}, new Number(1)])("%p is not a valid effect count", async (count) => {
  expect(await collectFrom([state], count)).toEqual([misuse("its requests to the tester can't be read")]);
});
