import "fake-indexeddb/auto";
import { IDBFactory, IDBObjectStore } from "fake-indexeddb";
import { openDB } from "idb";
import { FileSet } from "./file-set";
import { RunHistory } from "./run-history";
import { PageStorage } from "./storage";
import { upgradeStorage } from "./storage-upgrade";

const STARTER = { "raft.ts": "starter" };

const opened: { storage: PageStorage; channel: BroadcastChannel }[] = [];
beforeEach(() => void Object.assign(globalThis, { indexedDB: new IDBFactory() }));
afterEach(async () => {
  jest.restoreAllMocks();
  for (const { storage, channel } of opened.splice(0)) {
    // A write that is still due would go to the next test's database.
    await storage.save();
    channel.close();
  }
});

const next = (storage: PageStorage, event: string) =>
  new Promise((resolve) => storage.addEventListener(event, resolve, { once: true }));

type Tab = { storage: PageStorage; set: FileSet };

/** Opens the page in a new tab. @param local what the browser's local storage holds */
async function openTab(local: Record<string, string> = {}): Promise<Tab> {
  const storage = new PageStorage();
  const channel = new BroadcastChannel(`storage ${process.pid}`);
  opened.push({ storage, channel });
  await storage.open(channel);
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

/** Aborts each transaction that writes such a value, as a browser does when the disk is full. */
function refuse(isRefused: (value: unknown, key: unknown) => boolean): jest.SpyInstance {
  const { put } = IDBObjectStore.prototype;
  return jest.spyOn(IDBObjectStore.prototype, "put").mockImplementation(function (this: IDBObjectStore, value, key) {
    const request = put.call(this, value, key);
    if (isRefused(value, key)) this.transaction.abort();
    return request;
  });
}

async function edit({ storage, set }: Tab, files: Record<string, string>): Promise<void> {
  set.edit(files);
  await next(storage, "settle");
}

test("a file is replaced only if its entry for Undo is stored too, and both go with the next change", async () => {
  const tab = await openTab();
  const { storage, set } = tab;
  await edit(tab, { "raft.ts": "a week of work" });
  const full = refuse((value) => typeof value !== "string");
  set.replace({ "raft.ts": "opened" });
  await edit(tab, { "log.ts": "log" });
  expect([storage.hasRefused, storage.hasUnstored, set.load()["raft.ts"]]).toEqual([true, true, "opened"]);
  expect((await openTab()).set.load()).toEqual({ "raft.ts": "a week of work", "log.ts": "log" });
  full.mockRestore();
  await edit(tab, { "log.ts": "" });
  expect([storage.hasRefused, storage.hasUnstored]).toEqual([false, false]);
  expect((await openTab()).set.namesFor("undo")).toEqual(["raft.ts"]);
});

test("the page knows before any edit that the browser refuses writes", async () => {
  refuse(() => true);
  const { storage } = await openTab();
  expect([storage.hasRefused, storage.hasUnstored]).toEqual([true, false]);
});

test("if the browser erases the database, an open tab stores all its work again", async () => {
  const tab = await openTab();
  tab.set.replace({ "raft.ts": "opened" });
  await next(tab.storage, "settle");
  indexedDB.deleteDatabase("raftlab");
  await openTab();
  await edit(tab, { "log.ts": "log" });
  const { set } = await openTab();
  expect([set.load(), set.namesFor("undo")]).toEqual([{ "raft.ts": "opened", "log.ts": "log" }, ["raft.ts"]]);
});

test("a tab that couldn't read at first saves later, but replaces no work that it hasn't shown", async () => {
  await edit(await openTab(), { "raft.ts": "a week of work", "log.ts": "log" });
  const closed = jest.spyOn(indexedDB, "open").mockImplementation(() => {
    throw new DOMException("The connection is lost.", "UnknownError");
  });
  const tab = await openTab();
  closed.mockRestore();
  await edit(tab, { "raft.ts": "starter, edited", "new.ts": "new" });
  expect([tab.storage.hasRefused, tab.set.load()["log.ts"]]).toEqual([true, "log"]);
  expect((await openTab()).set.load()).toEqual({ "raft.ts": "a week of work", "log.ts": "log", "new.ts": "new" });
});

test("the database of 0.14 opens whole, with its entries of several files", async () => {
  const database = await openDB("raftlab", 1, { upgrade: (created) => void created.createObjectStore("values") });
  const values = {
    "submission:raft.ts": "opened",
    "submission:/a.pdf": "AA==",
    "history.submission.undo:000000001 70": { "raft.ts": "oldest" },
    "history.submission.undo:000000002 7": { "raft.ts": "older", "/a.pdf": null },
    "history.submission.redo:000000001 9": { "log.ts": "undone" },
  };
  for (const [key, value] of Object.entries(values)) await database.put("values", value, key);
  const seen = [];
  for (const direction of ["redo", "undo", "undo", "undo", "redo", "redo"] as const) {
    const { storage, set } = await openTab();
    set.step(direction);
    await next(storage, "settle");
    seen.push(Object.values(set.load()).join());
  }
  expect(seen).toEqual(["opened,AA==,undone", "opened,AA==", "older", "oldest", "older", "opened,AA=="]);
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
    expect([runs.latest, ...runs.earlierIn("2a").top]).toEqual(["2a/by-hand-3/2", { token: "2a/by-hand-3/1" }]);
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

  test("is taken over later if the browser refuses it at first", async () => {
    const full = refuse((_, key) => key === "submission:raft.ts");
    await openTab(LOCAL);
    full.mockRestore();
    expect((await openTab(LOCAL)).set.load()).toEqual(FILES);
  });

  test("opens even if the browser has no IndexedDB, and the page knows that nothing is stored", async () => {
    Object.assign(globalThis, { indexedDB: undefined });
    const { storage, set } = await openTab(LOCAL);
    expect([set.load(), storage.hasRefused]).toEqual([FILES, true]);
  });
});
