import { programOf, raftWith } from "./lone-server.fixture";
import { misuse } from "./mailbox";
import { LoadedProgram, Realm } from "./realm";
import { encode } from "./wire";

/** What the host gets of a realm whose own door hands out this, as one that has been tampered with may. */
async function collected(handed: unknown): Promise<unknown> {
  const realm = new Realm(new LoadedProgram(await programOf({ "raft.ts": raftWith("") })));
  Object.assign(realm, { doors: { collect: () => handed } });
  return realm.collect();
}

const state = ["state", 3, true] as const;

test("what isn't an effect is the submission's misuse; what was before it counts, and nothing after it", async () => {
  expect(await collected(encode(state))).toEqual([state]);
  expect(await collected(encode(state) + encode(["dance", 1]) + encode(state))).toEqual([
    state,
    misuse("its effects are of an unknown kind"),
  ]);
  expect(await collected(encode(state) + "stat")).toEqual([state, misuse("its effects can't be read")]);
});

test.each([undefined, 5, {}, [encode(state)], new String(encode(state))])(
  "%p is no text of effects",
  async (handed) => {
    expect(await collected(handed)).toEqual([misuse("its effects are no text")]);
  },
);
