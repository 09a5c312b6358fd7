/** Replays the failures that the students' pages show, and compares the pages with the results. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { ANIMATIONS, svgOf } from "./animations";
import { ANIMATED, FAILURES, MESSAGES, PAGE } from "./failures";
import { animationOf, messageOf, play } from "./play";

test("the messages and the animations are what `npm run tools -- reading` writes", async () => {
  const messages: string[] = [];
  for (const failure of FAILURES) {
    const reply = await play(failure);
    messages.push(messageOf(reply));
    if (failure.name === ANIMATED.name)
      expect(readFileSync(join(kitRoot(), ANIMATED.file), "utf8")).toBe(animationOf(reply));
  }
  expect(readFileSync(join(kitRoot(), PAGE), "utf8").match(MESSAGES)).toEqual(messages);
  for (const each of ANIMATIONS) expect(readFileSync(join(kitRoot(), each.file), "utf8")).toBe(await svgOf(each));
});
