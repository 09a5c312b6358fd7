import { chooseDecoder, rawName } from "./code-pages";

const fromHex = (hex: string): string => rawName(Buffer.from(hex, "hex"));

// The third Chinese name is also valid UTF-8. The last names in 950 and 932 contain the byte of a backslash.
test.each([
  [
    "850",
    "José Müller/Søren Ångström/Conceição/ÉLODIE",
    "4a6f7382204d816c6c65722f539b72656e208f6e67737472946d2f436f6e63656987c66f2f904c4f444945",
  ],
  ["850", "Jörg", "4a947267"],
  ["1252", "José/Müller/Seán", "4a6f73e92f4dfc6c6c65722f5365e16e"],
  ["852", "Łukasz Wałęsa/Dvořák", "9d756b61737a20576188a973612f44766ffda06b"],
  ["866", "Иван Петров", "88a2a0ad208fa5e2e0aea2"],
  ["949", "김민준/이서연", "b1e8b9cec1d82fc0ccbcadbfac"],
  ["936", "张三/李四/谢梅", "d5c5c8fd2fc0eecbc42fd0bbc3b7"],
  ["950", "陳大文/許功蓋", "b3afa46aa4e52fb35ca55cbb5c"],
  ["932", "山田/佐藤/ソフト", "8e5293632f8db293a12f835c83748367"],
])("reads code page %s: %s", (page, names, hex) => {
  const decoder = chooseDecoder([fromHex(hex)]);
  expect(decoder.decode(fromHex(hex))).toBe(names);
  expect(decoder.codePage).toContain(page);
});

test("guesses nothing if all names are UTF-8", () => {
  const path = rawName(Buffer.from("José/张三"));
  expect(chooseDecoder([path]).codePage).toBeUndefined();
  expect(chooseDecoder([path]).decode(path)).toBe("José/张三");
});

test("a file in a code page doesn't garble its folder in UTF-8", () => {
  const path = `${rawName(Buffer.from("José/张三"))}/${fromHex("d5c5c8fd")}`;
  expect(chooseDecoder([path]).decode(path)).toBe("José/张三/张三");
});

test("names that fit no code page stay distinct", () => {
  const names = Array.from({ length: 128 }, (_, i) => `a${String.fromCharCode(128 + i)}`);
  const decoder = chooseDecoder(names);
  expect(new Set(names.map((name) => decoder.decode(name))).size).toBe(128);
});
