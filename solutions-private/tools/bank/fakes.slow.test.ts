import { defaultLabs, findScenario, labNames, type Lab } from "../../../tester/course/registry";
import { protocolOf } from "../../../tester/protocols/protocols";
import { fakes } from "../../programs/fakes/fakes";
import { allMutants, allVariants, electiveFakes, sourcesOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";

test("there are at least ten fakes, with unique names", () => {
  const names = [...fakes, ...allMutants, ...allVariants].map(({ name }) => name);
  expect(fakes.length).toBeGreaterThanOrEqual(10);
  expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
});

test("every lab part has several fakes", () => {
  for (const lab of labNames()) {
    const count = [...fakes, ...electiveFakes].filter((fake) => fake.labs.includes(lab)).length;
    expect([lab, count >= (defaultLabs().includes(lab) ? 5 : 3)]).toEqual([lab, true]);
  }
});

test("no two fakes have the same source, and none is identical to the reference", () => {
  const texts = [{ name: "reference", changes: [] }, ...fakes].map((changed) => JSON.stringify(sourcesOf(changed)));
  expect(new Set(texts).size).toBe(texts.length);
});

test.each(fakes.map((fake) => [fake.name, fake] as const))(
  "%s compiles, and the tests that it deserves to pass exist",
  async (_, fake) => {
    const { file } = protocolOf(fake.protocol ?? "raft").replica;
    expect((await buildProgram(fake, "kv")).files).toEqual(["client.ts", file, "server.ts"]);
    for (const test of Object.keys(fake.right)) {
      const [lab, scenario] = test.split("/");
      expect(findScenario(lab, scenario)).toBeDefined();
      expect(fake.labs).toContain(lab as Lab);
    }
  },
);
