/** Operates the workspace at random through its buttons, on stand-ins for the page and the browser's database. */
import "fake-indexeddb/auto";
import { once } from "node:events";
import { IDBFactory, IDBObjectStore } from "fake-indexeddb";
import * as fc from "fast-check";
import { zipSync } from "fflate";
import type { Kit, ListedLab } from "../kit";
import { FileSet } from "./file-set";
import { PageStorage } from "./storage";
import { Workspace } from "./workspace";

const mockPage = { elements: new Map(), type: (_name: string, _text: string) => {} };

function mockFind(id: string) {
  const blank = { hidden: false, value: "", children: [], append() {}, focus() {} };
  const element = mockPage.elements.getOrInsert(id, blank);
  element.addEventListener = (_: string, listener: () => void) => (element.activate = listener);
  element.replaceChildren = (...children: unknown[]) => (element.children = children);
  return element;
}

jest.mock("../../report/element", () => ({
  find: mockFind,
  onClick: (id: string, listener: () => void) => mockFind(id).addEventListener("click", listener),
  element: (_tag: string, _class: string, ...children: unknown[]) => children,
  button: (_text: string, activate: () => void) => ({ activate }),
}));
jest.mock("./tabs", () => ({ Tabs: jest.fn(() => ({ show() {} })) }));
jest.mock("./editor", () => ({
  Editor: jest.fn((_parent, _ask, onChange) => ((mockPage.type = onChange), { open() {}, forget() {}, name: "" })),
}));

const STARTER = { "raft.ts": "starter" };
const LAB = { lab: "2a", protocol: "raft", main: "raft.ts", entries: [], starter: "", files: ["raft.ts"] };

/** The browser refuses every value that has this text. */
const HUGE = "huge!!";
const HUGE_PDF = `\0\0\0${HUGE}`;
const isHuge = (value: unknown): boolean => [HUGE, btoa(HUGE)].some((each) => JSON.stringify(value).includes(each));

const action = fc.oneof(
  fc.record({ kind: fc.constant("edit"), name: fc.constantFrom("raft.ts", "log.ts") }),
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant("zip"),
      folder: fc.constantFrom("", "starter/", "labs-main/starter/"),
      code: fc.constantFrom("a", "b", HUGE),
      pdfs: fc.array(fc.tuple(fc.constantFrom("a.pdf", "docs/a.pdf"), fc.constantFrom("\0a", "\0b", HUGE_PDF)), {
        maxLength: 2,
      }),
    }),
  },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom("undo-files", "redo-files", "restart", "detach") }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom("wait", "reload", "refuse all", "accept again") }) },
);
type Action = typeof action extends fc.Arbitrary<infer Value> ? Value : never;

/** A version is a file's name and text. An edit adds to the text, so a version's later states begin with it. */
const versionsOf = (files: object): string[] => Object.entries(files).map(([name, text]) => `${name}: ${text}`);

let isRefusing = false;
const put = IDBObjectStore.prototype.put;
IDBObjectStore.prototype.put = function (value, key) {
  if (isRefusing || isHuge(value)) throw new DOMException("The disk is full.", "QuotaExceededError");
  return put.call(this, value, key);
};

/** Clicks a button. Returns false if it is hidden. */
function press(id: string): boolean {
  const { hidden, activate } = mockFind(id);
  if (!hidden) activate();
  return !hidden;
}

async function openZip(files: Record<string, string>): Promise<void> {
  const zip = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
  const upload = Object.assign(mockFind("upload"), { value: "a.zip", files: [new File([zip], "a.zip")] });
  upload.activate();
  while (upload.value !== "") await new Promise(setImmediate);
}

class Student {
  private storage!: PageStorage;
  /** The versions that this tab has shown, and those that must also outlast a reload. */
  private shown = new Set<string>();
  private readonly saved = new Set<string>();
  private edits = 0;

  async openTab(): Promise<void> {
    this.storage = new PageStorage();
    await this.storage.open({ postMessage() {} } as never);
    mockPage.elements.clear();
    const kit = { starters: { "": STARTER }, examples: {} } as unknown as Kit;
    new Workspace(kit, this.storage, undefined, jest.fn(), jest.fn()).setLab(LAB as unknown as ListedLab);
    this.shown = new Set(this.saved);
  }

  async act(action: Action): Promise<void> {
    if (action.kind === "edit") mockPage.type(action.name, `${this.files[action.name] ?? ""}+${this.edits++};`);
    else if (action.kind === "zip")
      await openZip({ [`${action.folder}raft.ts`]: action.code, ...Object.fromEntries(action.pdfs) });
    else if (action.kind === "detach") mockFind("attached").children.at(0)?.at(-1).activate();
    else if (action.kind === "wait") await this.wait();
    else if (action.kind === "reload") await this.wait().then(() => this.openTab());
    else if (action.kind === "refuse all" || action.kind === "accept again") isRefusing = action.kind === "refuse all";
    else press(action.kind);
    for (const version of versionsOf(this.files)) this.shown.add(version);
  }

  /** Returns the versions that Undo and Redo should lead to, and don't. The database stays as it is. */
  async listLost(): Promise<string[]> {
    await this.wait();
    isRefusing = true;
    const reached = versionsOf(this.files);
    for (const id of ["undo-files", "redo-files"]) while (press(id)) reached.push(...versionsOf(this.files));
    await this.wait();
    return [...this.shown].filter((version) => !reached.some((each) => each.startsWith(version)));
  }

  private get files(): Readonly<Record<string, string>> {
    return new FileSet(STARTER, this.storage, "submission").load();
  }

  /** Waits for the browser's answers. It then has every version that fits, unless a huge one is in its place. */
  private async wait(): Promise<void> {
    const settled = once(this.storage, "settle");
    this.storage.group("choice").store({ lab: "2a" });
    await settled;
    const fits = (version: string): boolean => !isHuge([version, this.files[version.split(":")[0]]]);
    if (!isRefusing) for (const version of this.shown) if (fits(version)) this.saved.add(version);
  }
}

test("every earlier version stays within reach, and a reload loses only what the browser has refused", async () => {
  const property = fc.asyncProperty(fc.array(action, { maxLength: 30, size: "max" }), async (actions) => {
    Object.assign(globalThis, { indexedDB: new IDBFactory(), confirm: () => true });
    isRefusing = false;
    const student = new Student();
    await student.openTab();
    for (const each of actions) await student.act(each);
    expect(await student.listLost()).toEqual([]);
    await student.openTab();
    expect(await student.listLost()).toEqual([]);
  });
  await fc.assert(property, { numRuns: 150 });
});
