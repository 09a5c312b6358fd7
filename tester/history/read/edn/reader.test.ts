import { DEPTH_MAX, VALUES_MAX } from "../limits";
import { canonicalForm } from "../value";
import { EdnReader } from "./reader";

/** Returns the canonical forms of a text's values, followed by the reason that reading stopped. */
function read(text: string): string[] {
  const reader = new EdnReader(text);
  const found: string[] = [];
  for (;;) {
    const value = reader.next();
    if (typeof value === "string") return [...found, value];
    found.push(canonicalForm(value));
  }
}

test.each([
  ["nil true false", ["nil", "true", "false"]],
  [":a :a/b a a/b nil? + - .x", [":a", ":a/b", "a", "a/b", "nil?", "+", "-", ".x"]],
  [`"a" ":a" "" "\\t\\"\\\\\\u0041\\101"`, [`"a"`, `":a"`, `""`, `"\\t\\"\\\\AA"`]],
  [`"over\nlines"`, [`"over\\nlines"`]],
  [
    "\\a \\newline \\n \\u0041 \\space \\, \\{ \\é \\😀",
    ["\\a", "\\u000a", "\\n", "\\A", "\\u0020", "\\,", "\\{", "\\é", "\\😀"],
  ],
  ["[1, 2] (1 2) ([])", ["[1 2]", "[1 2]", "[[]]"]],
  ["#{b a} #{a,b}", ["#{a b}", "#{a b}"]],
  ["{:b 1, :a 2} {:a 2 :b 1} {}", ["{:a 2, :b 1}", "{:a 2, :b 1}", "{}"]],
  [`#x 1 #x [1] #x #y 2 #x"a"`, ["#x 1", "#x [1]", "#x #y 2", `#x "a"`]],
  [
    `#inst "2020-01-02T03:04:05.600-00:00" #inst "2020-01-02T04:04:05.6+01:00"`,
    Array(2).fill(`#inst "2020-01-02T03:04:05.6Z"`),
  ],
  [`#inst "2020-02-31T00:00:00Z" #inst "2020"`, [`#inst "2020-02-31T00:00:00Z"`, `#inst "2020"`]],
  [`#uuid "F81D4FAE-7DEC-11D0-A765-00A0C91E6BF6"`, [`#uuid "f81d4fae-7dec-11d0-a765-00a0c91e6bf6"`]],
  ["#:n{:a 1, :m/b 2, :_/c 3, d 4, 5 6}", ["{5 6, :c 3, :m/b 2, :n/a 1, n/d 4}"]],
  ["1 #_2 3 #_ #_ 4 5 6 [7 #_8]", ["1", "3", "6", "[7]"]],
  ["1 ; two\n3;", ["1", "3"]],
  ['##Inf #object[java.lang.Thread 0x1f "t"]', ["##Inf", `#object [java.lang.Thread 31 "t"]`]],
])("%s", (text, spelled) => expect(read(text)).toEqual([...spelled, "nothing"]));

test.each([
  ...["[1", "{:a", "#{", "(", `"a`, `"a\\`, "#x", "#_", "[1 ; ]", "{:a #_1", "[\\"].map((text) => [text, "unfinished"]),
  ...["]", "[1)", "{:a}", "{1 2 1 3}", "#{1 1}", "#{(1) [1]}", `#"a"`, "#", `"\\q"`, "\\ab", "(#_)", "[#x]"].map(
    (text) => [text, "malformed"],
  ),
])("%s is %s", (text, fault) => expect(read(text).at(-1)).toBe(fault));

test("an unterminated value stops at the depth or size limit", () => {
  for (const open of ["[", "(", "{", "#{", "#a ", "#_", "{1 ", "[#_ #a "]) {
    expect(read(open.repeat(5_000)).at(-1)).toBe("too deep");
    expect(read(open.repeat(1_000_000)).at(-1)).toBe("too deep");
  }
  expect(read(`${"[".repeat(DEPTH_MAX)}${"]".repeat(DEPTH_MAX)}`).at(-1)).toBe("nothing");
  expect(read(`[${"1 ".repeat(VALUES_MAX)}]`)).toEqual(["too many"]);
});

test("reads a line with 200,000 short strings", () => {
  const texts = Array(200_000).fill(`"a"`).join(" ");
  expect(read(`${texts} "\\n"`)).toHaveLength(200_002);
});
