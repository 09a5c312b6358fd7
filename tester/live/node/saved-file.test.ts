import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LossyStore, realStore, type FileStore } from "./file-store";
import { SavedFile } from "./saved-file";

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "saved-"))));
afterEach(() => rmSync(folder, { recursive: true }));

test.each<[string, FileStore]>([
  ["a real disk", realStore],
  ["a disk that forgets all that it may", new LossyStore()],
])("on %s, the next process reads the last complete save", (_, store) => {
  expect(new SavedFile(folder)).toMatchObject({ number: 0, state: undefined, snapshot: undefined });
  const disk = new SavedFile(folder, store);
  disk.save("one", "snap");
  disk.save("two");
  writeFileSync(join(folder, "saved.json.new"), '{"number":3,"sta');
  expect(new SavedFile(folder)).toMatchObject({ number: 2, state: "two", snapshot: "snap" });
});

test("on a lossy disk, skipping either sync loses or corrupts a save", () => {
  const without = (step: "sync" | "syncFolder"): FileStore =>
    Object.assign(new LossyStore(), { [step]: () => undefined });
  new SavedFile(folder).save("one");
  new SavedFile(folder, without("syncFolder")).save("two");
  expect(new SavedFile(folder).state).toBe("one");
  new SavedFile(folder, without("sync")).save("two");
  expect(() => new SavedFile(folder)).toThrow(SyntaxError);
});
