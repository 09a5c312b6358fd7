import { encodeFragment, parseFragment } from "./link";

const LINKED = { token: "2a/lossy-network/7+drop:3=4,1", files: { "raft.ts": `const s = "ä → 🙂";\n`.repeat(50) } };

test("a link round-trips through a URL-safe fragment", () => {
  const fragment = encodeFragment(LINKED);
  expect(fragment).toMatch(/^#run=2a\/lossy-network\/7[\w%.-]+&code=[\w-]+$/);
  expect(fragment.length).toBeLessThan(200);
  expect(parseFragment(fragment)).toEqual(LINKED);
});

test.each([
  "",
  "#editor",
  "#run=2a/lossy-network/7",
  encodeFragment(LINKED).slice(0, -9),
  encodeFragment({ ...LINKED, files: { "../raft.ts": "" } }),
  encodeFragment({ ...LINKED, files: {} }),
])("the invalid fragment %.40s is ignored", (fragment) => expect(parseFragment(fragment)).toBeUndefined());
