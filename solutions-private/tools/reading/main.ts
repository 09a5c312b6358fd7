/**
 * `npm run tools -- reading`: regenerates the messages and pictures of docs/students/reading-a-failure.md, and the
 * manual's animations.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Browser } from "playwright-core";
import { kitRoot } from "../../../tester/base/kit-root";
import type { Inspected } from "../../../tester/engine/trace/inspected";
import { parseFields } from "../../../tester/engine/trace/json-text";
import { withRunReport } from "../../../tester/explain/explain";
import { hasChromium, launchChromium } from "../../../tester/report/chromium";
import { readPageParts } from "../../../tester/report/page-parts";
import { renderRunPage } from "../../../tester/report/timeline/run-page";
import type { RunReply } from "../../../tester/run/child/child-messages";
import { EXIT } from "../../../tester/run/outcome";
import { say } from "../commands";
import { ANIMATIONS, svgOf } from "./animations";
import { ANIMATED, FAILURES, MESSAGES, PAGE, PICTURED, pictureFile, WINDOW } from "./failures";
import { animationOf, IMPL, messageOf, play } from "./play";

/** A service's fields would show students how the reference solution works. */
function withoutOwnFields(state: Inspected): Inspected {
  return { ...state, fields: JSON.stringify({ ...parseFields(state.fields), all: undefined }) };
}

/** Returns a PNG of the run's timeline at the failure's cause. */
async function screenshotOf({ outcome, trace, states }: RunReply, browser: Browser): Promise<Buffer> {
  const page = await browser.newPage({ viewport: WINDOW, colorScheme: "light" });
  const result = withRunReport({ shown: outcome, trace, states: states?.map(withoutOwnFields) });
  await page.setContent(renderRunPage(result, IMPL, readPageParts("timeline-page"))!);
  await page.waitForSelector("body[data-ready]");
  await page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
  return page.screenshot().finally(() => page.close());
}

function write(file: string, contents: string | Buffer): void {
  writeFileSync(join(kitRoot(), file), contents);
  say(file);
}

export async function writeReading(): Promise<number> {
  const browser = hasChromium ? await launchChromium() : undefined;
  if (browser === undefined) say("The screenshots were not updated (skipped: no chromium).");
  const messages: string[] = [];
  try {
    for (const failure of FAILURES) {
      const reply = await play(failure);
      messages.push(messageOf(reply));
      if (failure.name === ANIMATED.name) write(ANIMATED.file, animationOf(reply));
      if (browser !== undefined && PICTURED.includes(failure))
        write(join(dirname(PAGE), pictureFile(failure)), await screenshotOf(reply, browser));
    }
  } finally {
    await browser?.close();
  }
  for (const animation of ANIMATIONS) write(animation.file, await svgOf(animation));
  const page = readFileSync(join(kitRoot(), PAGE), "utf8");
  if (page.match(MESSAGES)?.length !== messages.length)
    throw new Error(`${PAGE} needs one text block for each failure`);
  write(
    PAGE,
    page.replace(MESSAGES, () => messages.shift()!),
  );
  return EXIT.pass;
}
