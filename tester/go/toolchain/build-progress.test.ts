import { BuildProgress, withoutPackageLines } from "./build-progress";

function shownFor(pieces: readonly string[], isTTY: boolean): string[] {
  const write = jest.fn();
  const progress = new BuildProgress("its standard library", { isTTY, write });
  for (const piece of pieces) progress.add(piece);
  progress.clear();
  return write.mock.calls.map(([text]: string[]) => text.replace("\r\x1b[K", ""));
}

const SIX = ["cmp\nmath/bits\niter\nunic", "ode/utf8\nruntime\n", "sync\n"];

test("a first build counts its packages on one line, and clears it", () => {
  expect(shownFor(SIX, true)).toEqual([
    "First build: Go is compiling its standard library, 5 packages so far",
    "First build: Go is compiling its standard library, 6 packages so far",
    "",
  ]);
});

test("a small build shows nothing, nor does one without a terminal", () => {
  expect([shownFor(["container/heap\n"], true), shownFor(SIX, false)]).toEqual([[], []]);
});

test("an error doesn't start with the names of packages", () => {
  expect(withoutPackageLines("cmp\nmath/bits\ngo: no space left on device\n")).toBe("go: no space left on device\n");
});
