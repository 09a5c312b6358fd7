import { allMutants, allVariants, sourcesOf } from "./bank";
import { buildProgram } from "./build";
import { applyChanges, type Sources } from "./change";
import { sampleOf } from "../../tester/dev/sample.fixture";

const all = [...allMutants, ...allVariants];

describe("the bank of buggy and correct Rafts", () => {
  test("has at least 25 mutants that must be caught, and at least 8 variants", () => {
    const owed = allMutants.filter(({ indistinguishable }) => indistinguishable === undefined);
    expect(owed.length).toBeGreaterThanOrEqual(25);
    expect(allVariants.length).toBeGreaterThanOrEqual(8);
  });

  test("has unique program names", () => {
    const names = all.map(({ name }) => name);
    expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
    expect(names.filter((name) => !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name))).toEqual([]);
  });

  test("has no two programs with the same source, and none identical to the reference", () => {
    const reference = { name: "reference", changes: [] };
    const texts = [reference, ...all].map((changed) => JSON.stringify(sourcesOf(changed)));
    expect(new Set(texts).size).toBe(texts.length);
  });

  test("rejects a patch whose search text is missing or occurs twice", () => {
    const twice = { name: "twice", changes: [{ find: "a", replace: "b" }] };
    const sources = (raft: string): Sources => ({ "raft.ts": raft, "server.ts": "s", "client.ts": "c" });
    expect(() => applyChanges(sources("a a"), twice)).toThrow(
      "twice: change 1 must occur in raft.ts exactly once, but occurs 2 times: a",
    );
    expect(() => applyChanges(sources("c"), twice)).toThrow(
      "twice: change 1 must occur in raft.ts exactly once, but occurs 0 times: a",
    );
    const dollars = { ...twice, changes: [{ find: "a", replace: "$&" }] };
    expect(applyChanges(sources("a $&"), dollars)["raft.ts"]).toBe("$& $&");
  });

  test.each(sampleOf(all, 20).map((changed) => [changed.name, changed] as const))(
    "%s applies and compiles",
    async (_, changed) => {
      expect((await buildProgram(changed, "kv")).files).toEqual(["client.ts", "raft.ts", "server.ts"]);
    },
  );
});
