import { isIncluded, isSourceName, mayBeIncluded } from "./constraints";

test.each(["a.go", "linux.go", "windows.go", "a_linux.go", "a_amd64.go", "a_linux_amd64.go", "a_unix.go", "a.b_js.go"])(
  "%s is built",
  (name) => expect(isSourceName(name)).toBe(true),
);

test.each([
  "_a.go",
  ".a.go",
  "a_test.go",
  "a.go.bak",
  "a_plan9.go",
  "a_386.go",
  "a_linux_arm.go",
  "a_darwin_amd64.go",
  "a_windows.old.go",
])("%s is left out", (name) => expect(isSourceName(name)).toBe(false));

test.each([
  ["//go:build debug\n\n", false],
  ["//go:build !debug\n\n", true],
  ["//go:build linux && !(race || debug)\n\n", true],
  ["//go:build debug && race || unix\n\n", true],
  ["//go:build !(linux && (debug || gc))\n\n", false],
  ["\ufeff//go:build\tignore\r\n\r\n", false],
  ["/* A draft.\npackage old */\n  //go:build ignore\n", false],
  ["/*\n//go:build ignore\n*/\n", true],
  ["// go:build ignore\n\n", true],
  ["//go:build go1.26\n\n", true],
  ["//go:build go1.27\n\n", false],
  ["// +build ignore\n\n", false],
  ["// Old.\r\n\r\n//+build debug\r\n\r\n", false],
  ["// +build ignore\n", true],
  ["// +build darwin linux,!race\n\n", true],
  ["// +build linux\n// +build 386\n\n", false],
  ["//go:build linux\n// +build ignore\n\n", true],
  ["/* */\n// +build ignore\n\n", true],
])("with the header %j, Go 1.26 builds the file: %s", (head, is) => {
  expect(isIncluded(`${head}package raft\n\n//go:build ignore\n// +build ignore\n\n`, 26)).toBe(is);
});

test("a file that depends on the version of Go is left to the build", () => {
  const heads = ["go1.30", "!go1.30", "!go1.18"];
  expect(heads.map((head) => mayBeIncluded(`//go:build ${head}\npackage raft`))).toEqual([true, true, false]);
});
