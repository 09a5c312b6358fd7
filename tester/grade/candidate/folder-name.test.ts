import * as fc from "fast-check";
import { anyText } from "../../base/text/any-text.fixture";
import { folderName } from "./folder-name";

test("a plain name is unchanged", () => {
  expect(folderName("ada-lovelace.2")).toBe("ada-lovelace.2");
});

test("a name stays readable in any script", () => {
  expect(folderName("Zoë Müller_7")).toMatch(/^zoë_müller_7-[0-9a-f]{8}$/);
  expect(folderName("علي حسن")).toMatch(/^علي_حسن-/);
});

test("every name maps to a unique folder name that is valid on all systems", async () => {
  const names = fc.uniqueArray(anyText({ minLength: 1, maxLength: 120 }), { maxLength: 20 });
  await fc.assert(
    fc.property(names, (all) => {
      const folders = all.map(folderName);
      for (const folder of folders) {
        expect(folder).toMatch(/^[\p{L}\p{M}\p{N}_-][\p{L}\p{M}\p{N}._-]*$/u);
        expect(Buffer.byteLength(folder)).toBeLessThan(256);
        expect(folder).toBe(folder.toLowerCase());
        expect(folder).not.toMatch(/^(con|prn|aux|nul|com\d|lpt\d)(\.|$)|\.$/);
      }
      expect(new Set(folders).size).toBe(all.length);
    }),
  );
});

test.each(["CON", "con", "Ada", "ada", "../x", ".", "..", "a/b", "nul.txt"])(
  "the folder name for %j has no slash and doesn't collide with its lowercase form",
  (name) => {
    expect(folderName(name)).not.toMatch(/\/|^\.|^con$/i);
    if (name !== name.toLowerCase()) expect(folderName(name)).not.toBe(folderName(name.toLowerCase()));
  },
);
