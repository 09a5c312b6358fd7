import "fake-indexeddb/auto";
import { IDBFactory, IDBObjectStore } from "fake-indexeddb";
import { FileSet } from "./file-set";
import { RunHistory } from "./run-history";
import { PageStorage } from "./storage";
import { upgradeStorage } from "./storage-upgrade";

const STARTER = { "raft.ts": "starter" };

const channels: BroadcastChannel[] = [];
beforeEach(() => void Object.assign(globalThis, { indexedDB: new IDBFactory() }));
afterEach(() => {
  for (const channel of channels.splice(0)) channel.close();
  jest.restoreAllMocks();
});

const next = (storage: PageStorage, event: string) =>
  new Promise((resolve) => storage.addEventListener(event, resolve, { once: true }));

/** Opens the page in a new tab. @param local what the browser's local storage holds */
async function openTab(local: Record<string, string> = {}): Promise<{ storage: PageStorage; set: FileSet }> {
  const storage = new PageStorage();
  channels.push(new BroadcastChannel(`storage ${process.pid}`));
  await storage.open(channels.at(-1)!);
  upgradeStorage(storage, local);
  if (storage.hasUnstored) await next(storage, "settle");
  return { storage, set: new FileSet(STARTER, storage, "submission") };
}

test("every version comes back in a new tab, however large the others are", async () => {
  const { storage, set } = await openTab();
  const versions = Array.from({ length: 12 }, (_, n) => ({ "raft.ts": `${n}`, "/a.pdf": `${n}`.repeat(400_000) }));
  for (const version of versions) set.replace(version);
  await next(storage, "settle");
  const { set: again } = await openTab();
  for (const version of versions.toReversed()) {
    expect(again.load()).toEqual(version);
    again.step("undo");
  }
  expect(again.load()).toEqual(STARTER);
});

test("two tabs keep each other's files and undos", async () => {
  const one = await openTab();
  const other = await openTab();
  one.set.replace({ "a.ts": "a" });
  other.set.replace({ "b.ts": "b" });
  await Promise.all([next(one.storage, "change"), next(other.storage, "change")]);
  for (const { set } of [one, other]) expect(set.load()).toEqual({ ...STARTER, "a.ts": "a", "b.ts": "b" });
  one.set.step("undo");
  one.set.step("undo");
  expect(one.set.load()).toEqual(STARTER);
});

test("a refused change stores none of its parts, and goes with the next one", async () => {
  const { storage, set } = await openTab();
  set.edit({ "raft.ts": "a week of work" });
  await next(storage, "settle");
  const put = IDBObjectStore.prototype.put as (...given: unknown[]) => unknown;
  const full = jest.spyOn(IDBObjectStore.prototype, "put").mockImplementation(function (
    this: { transaction: { abort(): void } },
    value,
    key,
  ) {
    const request = put.call(this, value, key);
    // The disk fills up at the entry for Undo.
    if (typeof value !== "string") this.transaction.abort();
    return request as never;
  });
  set.replace({ "raft.ts": "opened" });
  await next(storage, "settle");
  expect([storage.hasRefused, storage.hasUnstored, set.load()]).toEqual([true, true, { "raft.ts": "opened" }]);
  expect((await openTab()).set.load()).toEqual({ "raft.ts": "a week of work" });
  full.mockRestore();
  set.edit({ "log.ts": "" });
  await next(storage, "settle");
  expect([storage.hasRefused, storage.hasUnstored]).toEqual([false, false]);
  expect((await openTab()).set.namesFor("undo")).toEqual(["raft.ts"]);
});

describe("what an earlier release has stored", () => {
  const LOCAL = {
    "raftlab.submission": JSON.stringify({ "server.ts": "of 0.12" }),
    "raftlab.submission:raft.ts": "of 0.13",
    "raftlab.submission:/a:b.png": "AA==",
    "raftlab.submission.vr:replica.ts": "vr",
    "raftlab.history.submission:undo": JSON.stringify([
      { "raft.ts": "oldest" },
      { "raft.ts": "older", "server.ts": null },
    ]),
    "raftlab.history.submission:redo": JSON.stringify([{ "log.ts": "undone" }]),
    "raftlab.choice:hand": "2a/by-hand-3/2",
    "raftlab.choice:undo.2a": JSON.stringify([{ token: "2a/by-hand-3/1" }]),
    "another page's": "{",
  };
  const FILES = { "raft.ts": "of 0.13", "server.ts": "of 0.12", "/a:b.png": "AA==" };

  test("opens whole", async () => {
    await openTab(LOCAL);
    const { storage, set } = await openTab();
    expect([set.load(), set.namesFor("redo")]).toEqual([FILES, ["log.ts"]]);
    set.step("undo");
    expect(set.load()).toEqual({ "raft.ts": "older", "/a:b.png": "AA==" });
    set.step("undo");
    expect(set.load()["raft.ts"]).toBe("oldest");
    expect(storage.group("submission.vr").load()).toEqual({ "replica.ts": "vr" });
    const runs = new RunHistory(storage);
    expect([runs.latest, runs.earlierIn("2a").top]).toEqual(["2a/by-hand-3/2", { token: "2a/by-hand-3/1" }]);
  });

  test("replaces later work only if an old tab has changed it, and Undo brings that back", async () => {
    const { storage, set } = await openTab(LOCAL);
    set.edit({ "raft.ts": "later" });
    await next(storage, "settle");
    expect((await openTab(LOCAL)).set.load()["raft.ts"]).toBe("later");
    const { set: again } = await openTab({ ...LOCAL, "raftlab.submission:raft.ts": "in an old tab" });
    expect(again.load()["raft.ts"]).toBe("in an old tab");
    again.step("undo");
    expect(again.load()["raft.ts"]).toBe("later");
  });

  test("opens even if the browser has no IndexedDB, and the page knows that nothing is stored", async () => {
    Object.assign(globalThis, { indexedDB: undefined });
    const { storage, set } = await openTab(LOCAL);
    expect([set.load(), storage.hasRefused]).toEqual([FILES, true]);
  });
});
