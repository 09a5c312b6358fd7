/** Collects and runs the tests of suites that were written for jest, with no cost per test or per run. */
import { expect } from "expect";
import { bind } from "jest-each";
import { fn, spyOn } from "jest-mock";

type Body = () => unknown;
type Declare = (title: string, body: Body) => void;
type Hook = "beforeAll" | "afterAll" | "beforeEach" | "afterEach";

/** A `describe` block. */
type Block = { title: string } & Record<Hook, Body[]>;

export interface Test {
  /** The test's position in the bundle. Titles needn't be unique. */
  id: string;
  name: string;
  /** The enclosing blocks, outermost first. */
  blocks: readonly Block[];
  body: Body;
}

function withEach(declare: Declare): Declare {
  return Object.assign(declare, { each: bind(declare as Parameters<typeof bind>[0], false) });
}

/** Passes jest's globals to `load`, and returns the tests that it declares. */
export function collect(load: (globals: object) => void): Test[] {
  const tests: Test[] = [];
  const blocks: Block[] = [];
  const hook = (name: Hook) => (body: Body) => blocks.at(-1)![name].push(body);
  load({
    expect,
    jest: { fn, spyOn },
    test: withEach((title, body) => {
      const name = [...blocks.map((block) => block.title), title].join(" ");
      tests.push({ id: String(tests.length), name, blocks: [...blocks], body });
    }),
    describe: withEach((title, body) => {
      blocks.push({ title, beforeAll: [], afterAll: [], beforeEach: [], afterEach: [] });
      body();
      blocks.pop();
    }),
    beforeAll: hook("beforeAll"),
    afterAll: hook("afterAll"),
    beforeEach: hook("beforeEach"),
    afterEach: hook("afterEach"),
  });
  return tests;
}

/** Runs one test as if it were the only one, with all hooks of its blocks. Returns the error message if it fails. */
export async function failureOf({ blocks, body }: Test): Promise<string | undefined> {
  const before = (["beforeAll", "beforeEach"] as const).flatMap((name) => blocks.flatMap((block) => block[name]));
  const after = (["afterEach", "afterAll"] as const).flatMap((name) =>
    blocks.toReversed().flatMap((block) => block[name]),
  );
  const failure = await firstError([...before, body]);
  const later = await firstError(after);
  return failure ?? later;
}

async function firstError(steps: readonly Body[]): Promise<string | undefined> {
  try {
    for (const step of steps) await step();
    return undefined;
  } catch (error) {
    return String(error);
  }
}
