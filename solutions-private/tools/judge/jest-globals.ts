/** Defines jest's globals on top of mocha's, so that the judge's suites run unchanged in Stryker's mocha runner. */
import { expect } from "expect";
import { bind } from "jest-each";
import { fn, spyOn } from "jest-mock";

type Declare = (title: string, body: () => unknown) => void;

const mocha = globalThis as unknown as Record<"it" | "describe" | "before" | "after", Declare>;

/** Adds `each` to one of mocha's functions. */
function likeJest(declare: Declare): Declare {
  return Object.assign(declare, { each: bind(declare as Parameters<typeof bind>[0], false) });
}

Object.assign(globalThis, {
  expect,
  jest: { fn, spyOn },
  test: likeJest(mocha.it),
  describe: likeJest(mocha.describe),
  beforeAll: mocha.before,
  afterAll: mocha.after,
});
