import { storableName } from "./disk-name";
import { isPortable } from "./file-name";

test("long names keep both ends, and stay distinct", () => {
  const [one, other] = ["1", "2"].map((middle) => storableName(`a${"明".repeat(50)}${middle}${"明".repeat(50)}_7.zip`));
  expect(one).toMatch(/^a明+…\w+…明+_7\.zip$/);
  expect(Buffer.byteLength(one)).toBeLessThan(200);
  expect(one).not.toBe(other);
});

test("a name that Windows forbids changes only there, and doesn't become a source file's", () => {
  expect(storableName("a:b.ts", "Linux")).toBe("a:b.ts");
  expect(storableName("a:b.ts", "Windows")).not.toContain(":");
  expect(isPortable(storableName("a:b.ts", "Windows"))).toBe(false);
});
