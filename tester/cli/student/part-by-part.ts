/** `raftlab test --part-by-part`, which is `make test` in a handout: runs lab parts until one doesn't pass. */
import { unique } from "../../base/lists";
import { line } from "../../base/text/shown";
import { defaultLabs, labNames } from "../../course/registry";
import { fullName } from "../../course/choose-tests";
import { EXIT } from "../../run/outcome";
import { detectEdition, labsInEdition } from "../course-numbers";
import { interruptSignal } from "../interrupt";
import { isMine } from "../own/own-files";
import { say } from "../say";
import { test, selectTests, type TestOptions } from "./test";

/**
 * Returns the names of each lab part's selected tests. The default parts come first, because a student may skip the
 * others.
 */
export function testsByPart(selectors: readonly string[], options: TestOptions): string[][] {
  const edition = detectEdition(options.impl);
  const labs = unique([...defaultLabs(), ...labNames()]);
  const tests = selectTests(selectors.length > 0 ? selectors : labsInEdition(edition, labs), options);
  return labs.map((lab) => tests.filter((each) => each.lab === lab).map(fullName)).filter((names) => names.length > 0);
}

export async function testPartByPart(selectors: readonly string[], options: TestOptions): Promise<number> {
  if (isMine(selectors)) return test(selectors, options);
  const signal = interruptSignal();
  for (const [i, names] of testsByPart(selectors, options).entries()) {
    if (i > 0) say(line``);
    const code = await test(names, { ...options, signal });
    if (code !== EXIT.pass) return code;
  }
  return EXIT.pass;
}
