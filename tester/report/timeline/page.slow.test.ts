/** Tests the timeline page in a real browser. */
import { runEvent } from "../../engine/trace/run-event.fixture";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { builtPath, type OutputName } from "../../base/outputs";
import { FAILED, VIOLATION } from "../../run/result.fixture";
import { graveFaults } from "../accessibility.fixture";
import { hasChromium, launchChromium } from "../chromium";
import { runReportOf } from "../../explain/wording/failure";
import { FORGETFUL, inspectLines } from "../../explain/replay/lines.fixture";
import { RunBuilder } from "../cluster-view/run.fixture";
import { readPageParts } from "../page-parts";
import { renderRunPage } from "./run-page";
import { renderTimelinePage } from "./html";
import { buildTimelineReport } from "./page-content";
import { NASTY, findControlSequences } from "../../base/text/nasty.fixture";
import { Trace } from "../../engine/trace/trace";
import { GREETER } from "./greeter.fixture";
import { longRun } from "./long-run.fixture";
import { describeIf } from "../../dev/skip.fixture";

const EVENTS = 50_000;
const SIZE_MAX_BYTES = 5_000_000;
/** The budget is 85 kB for the timeline, 60 kB for the cluster view, 35 kB for the story and 10 kB for the writes. */
const EMPTY_MAX_BYTES = 190_000;
const ELEMENTS_MAX = 1_000;

const folder = mkdtempSync(join(tmpdir(), "timeline-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes the page of a run that ends in a violation, and returns the file's path. */
function writeLongPage(count: number, servers: number): string {
  const { events, states } = longRun(count, servers);
  const last = events[events.length - 1];
  const violation = { ...VIOLATION, n: last.n, atUs: last.atUs };
  const outcome = { ...FAILED, violation, stats: { ...FAILED.stats, servers, events: events.length } };
  const built = (file: OutputName) => readFileSync(join(__dirname, "..", "..", "..", builtPath(file)), "utf8");
  const parts = { script: built("timeline-page.js"), style: built("timeline-page.css") };
  const file = join(folder, `${count}-${servers}.html`);
  writeFileSync(
    file,
    renderTimelinePage(
      buildTimelineReport({ runReport: runReportOf(outcome), events, states, impl: "starter" }),
      parts,
    ),
  );
  return file;
}

/** Writes the page of a run whose strings are full of control characters and markup. */
function nastyRun(): string {
  const trace = new Trace();
  const text = NASTY.join(" ");
  const json = JSON.stringify({ term: 1, entries: [{ term: 1, command: text }], [text]: text });
  trace.record(0, runEvent({ lab: "2b", scenario: "nasty", servers: 2 }));
  trace.record(1, { kind: "boot", server: 0, incarnation: 1 });
  trace.record(1, { kind: "log", server: 0, level: "log", text });
  trace.record(2, { kind: "send", server: 0, to: 1, call: 1, method: `Raft.${text}`, args: json });
  trace.record(2, { kind: "save", server: 0, state: json, sizeBytes: json.length });
  trace.record(3, { kind: "throw", server: 0, error: { how: "throw", text, frames: [text] } });
  const violation = { ...VIOLATION, n: 5, atUs: 3, what: text, servers: [0] };
  const outcome = { ...FAILED, violation, stats: { ...FAILED.stats, servers: 2, events: 6 } };
  const built = (file: OutputName) => readFileSync(join(__dirname, "..", "..", "..", builtPath(file)), "utf8");
  const parts = { script: built("timeline-page.js"), style: built("timeline-page.css") };
  const fields = JSON.stringify({ currentTerm: 1, log: [0, { term: 1, command: text }], nextIndex: [text] });
  const states = [{ n: 4, server: 0, fields }];
  const file = join(folder, "nasty.html");
  writeFileSync(
    file,
    renderTimelinePage(
      buildTimelineReport({ runReport: runReportOf(outcome), events: trace.events, states, impl: text }),
      parts,
    ),
  );
  return file;
}

/** Writes a page with two steps: a request, which has the frame, and a throw. */
async function writeGreeterPage(): Promise<string> {
  const file = join(folder, "steps.html");
  const result = await inspectLines(GREETER);
  const { n } = result.events.find(({ kind }) => kind === "deliver")!;
  const within = { name: "hello", first: 1, last: 1 };
  const site = { file: "raft.ts", source: ["framed();"], within, line: 1, n, when: "on S1", isUnmarked: true };
  writeFileSync(file, renderRunPage(result, "starter", readPageParts("timeline-page"), { site })!);
  return file;
}

const countElements = (page: Page) => page.locator("*").count();
const slider = (page: Page) => page.getByRole("slider");
const nextFrame = (page: Page) => page.evaluate("new Promise((done) => requestAnimationFrame(done))");
const readAnnouncement = (page: Page) => page.locator("#said").textContent();

describeIf(hasChromium, "no Chromium")("in Chromium", () => {
  let browser: Browser;
  const errors: string[] = [];
  let context: BrowserContext;
  beforeAll(async () => {
    browser = await launchChromium();
    context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
    context.setDefaultTimeout(120_000);
  });
  afterAll(() => browser.close());
  afterEach(() => expect(errors.splice(0)).toEqual([]));

  const open = async (file: string, asked: string[] = [], tab = "Full timeline"): Promise<Page> => {
    const page = await context.newPage();
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("request", (request) => asked.push(request.url()));
    await page.goto(pathToFileURL(file).href);
    await page.waitForSelector("body[data-ready]");
    await page.getByRole("tab", { name: tab }).click();
    if (tab === "Full timeline") await page.locator("#frame").focus();
    return page;
  };

  describe(`${EVENTS} events`, () => {
    const file = writeLongPage(EVENTS, 7);
    test("the file is small", () => expect(statSync(file).size).toBeLessThan(SIZE_MAX_BYTES));

    test("the fixed overhead of a page is small", () =>
      expect(statSync(nastyRun()).size).toBeLessThan(EMPTY_MAX_BYTES));

    test("the page loads only its own file and blocks network requests", async () => {
      const asked: string[] = [];
      const page = await open(file, asked);
      await page.keyboard.press("p");
      await page.keyboard.press("?");
      expect(asked).toEqual([pathToFileURL(file).href]);
      const server = createServer((_, response) => response.end()).listen(0, "127.0.0.1");
      await once(server, "listening");
      const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
      const request = `fetch("${address}", { mode: "no-cors" }).then(() => "sent", () => "refused")`;
      expect(await page.evaluate(request).finally(() => server.close())).toBe("refused");
      await page.close();
    });

    test("the element count stays bounded at every zoom level on both axes", async () => {
      const page = await open(file);
      const counts: number[] = [];
      for (const axis of ["rows", "time"]) {
        for (let i = 0; i < 18; i++) {
          await page.keyboard.press("-");
          counts.push(await countElements(page));
        }
        for (let i = 0; i < 24; i++) await page.keyboard.press("+");
        counts.push(await countElements(page));
        if (axis === "rows") await page.keyboard.press("t");
      }
      expect(Math.max(...counts)).toBeLessThan(ELEMENTS_MAX);
      await page.close();
    });
  });

  test("control characters from the run are escaped everywhere on the page", async () => {
    const page = await open(nastyRun());
    for (let i = 0; i < 6; i++) {
      const all = await page.evaluate(`[...document.querySelectorAll("*")].flatMap((each) =>
        each.tagName === "SCRIPT" || each.tagName === "STYLE" ? [] : [each.title ?? "", each.ariaValueText ?? "",
          ...[...each.childNodes].filter(({ nodeType }) => nodeType === 3).map(({ data }) => data)])`);
      expect((all as string[]).flatMap((text) => findControlSequences(text, { isMarkup: true }))).toEqual([]);
      expect((all as string[]).join(" ")).toContain("\\u001b[2J");
      await page.keyboard.press(i === 0 ? "Home" : "ArrowDown");
      await nextFrame(page);
    }
    await page.close();
  });

  test("on a phone, lanes that don't fit are hidden with a note, and no text is clipped or covered", async () => {
    const page = await browser.newPage({ viewport: { width: 400, height: 850 } });
    page.setDefaultTimeout(120_000);
    await page.addInitScript(`{
      const { prototype } = CanvasRenderingContext2D, { fillText, setTransform } = prototype;
      prototype.setTransform = function (...all) {
        if (this.canvas.id === "canvas") window.texts = [];
        setTransform.apply(this, all);
      };
      prototype.fillText = function (text, x, y) {
        const { actualBoundingBoxLeft: left, actualBoundingBoxRight: right } = this.measureText(text);
        if (this.canvas.id === "canvas") texts.push({ text, y, left: x - left, right: x + right });
        fillText.call(this, text, x, y);
      };
    }`);
    await page.goto(pathToFileURL(writeLongPage(500, 7)).href);
    await page.waitForSelector("body[data-ready]");
    await page.getByRole("tab", { name: "Full timeline" }).click();
    await page.waitForSelector("#heads span");
    expect(await page.locator("#heads span").count()).toBe(5);
    await page.getByRole("button", { name: "Show all 7 lanes" }).click();
    expect(await page.locator("#heads span").count()).toBe(7);
    for (const key of ["v", "-", "Home", "t"]) {
      await page.keyboard.press(key);
      await nextFrame(page);
      const texts = await page.evaluate<{ text: string; y: number; left: number; right: number }[]>("texts");
      if (key === "v") expect(texts.map(({ text }) => text)).toContain("heartbeat t1");
      expect(texts.filter(({ text }) => /\w…/.test(text))).toEqual([]);
      const covered = texts.filter((a) =>
        texts.some((b) => a !== b && Math.abs(a.y - b.y) < 11 && a.left < b.right && b.left < a.right),
      );
      expect(covered).toEqual([]);
    }
    await page.close();
  });

  test("the whole file is shown as text, with the lines that ran in the chosen event", async () => {
    const result = await inspectLines(FORGETFUL.replace("// A comment.", `// <b>${"\n".repeat(80)}`));
    const file = join(folder, "lines.html");
    writeFileSync(file, renderRunPage(result, "starter", readPageParts("timeline-page"))!);
    const page = await open(file, [], "Story");
    expect(await page.innerText("#step-code .frame .place")).toMatch(/^raft.ts:\d+/);
    await page.getByRole("button", { name: "Whole file" }).press("Enter");
    const notes = () => page.locator("#source em").allTextContents();
    expect(await notes()).toEqual(["this was false", "this was true, but usually isn't"]);
    expect(await page.locator("#source > :not(.ran) code").allTextContents()).toEqual(
      expect.arrayContaining(["// <b>", "this.term = 1;"]),
    );
    expect(await page.locator("#source samp").allTextContents()).toContain("this.ticks = 3");
    expect(await page.evaluate("document.activeElement.scrollTop")).toBeGreaterThan(1_000);
    expect(await graveFaults(page)).toEqual([]);
    await page.keyboard.press("Home");
    expect(await notes()).toHaveLength(2);
    for (const key of ["Escape", "Home"]) await page.keyboard.press(key);
    expect(await notes()).toEqual([]);
    await page.keyboard.press("v");
    await page.getByRole("tab", { name: "Servers" }).click();
    expect(await page.locator(".fields[open] .changed").allInnerTexts()).toContain("ticks\t3");
    await page.close();
  });

  test("the page opens at the frame's step, and selecting another step shows its code", async () => {
    const page = await open(await writeGreeterPage(), [], "Story");
    expect(await page.innerText("#step-code")).toMatch(/step 1[^]*S0 sends the request[^]*framed\(\)/);
    await page.locator("#steps .violation").click();
    expect(await page.innerText("#step-code")).toMatch(/step 2[^]*throw new Error/);
    expect(await page.locator("#step-code .frame").count()).toBe(0);
    expect(await graveFaults(page)).toEqual([]);
    await page.close();
  });

  test("a click enlarges a pane of code, and nothing moves while the mouse is down", async () => {
    const page = await open(await writeGreeterPage(), [], "Story");
    await page.setViewportSize({ width: 1280, height: 560 });
    const first = page.locator(".ran-lines").first();
    const last = page.locator(".ran-lines").last();
    const { height } = (await first.boundingBox())!;
    await first.click({ position: { x: 2, y: 2 } });
    const enlarged = (await first.boundingBox())!;
    expect(enlarged.height).toBeGreaterThan(height);
    await last.hover({ position: { x: 2, y: 2 } });
    await page.mouse.down();
    expect(await first.boundingBox()).toEqual(enlarged);
    await page.close();
  });

  test("a field's writes open by keyboard, from the code and from the state, and each leads to its line", async () => {
    const file = join(folder, "writes.html");
    writeFileSync(file, renderRunPage(await inspectLines(FORGETFUL), "starter", readPageParts("timeline-page"))!);
    const page = await open(file, [], "Story");
    const stored = () => page.locator("#write-list .head samp").allInnerTexts();
    await page.locator("#step-code").getByRole("button", { name: "term" }).first().press("Enter");
    expect(await page.innerText("#writes-title")).toMatch(/^Writes to Raft\.term on S\d, up to 0\.3\d\d s$/);
    expect(await stored()).toEqual(["this.term = 0", "this.term = 1"]);
    expect(await page.innerText("#write-list > :last-child")).toMatch(/2 times since 0\.1[^]*raft.ts:25/);
    expect(await graveFaults(page)).toEqual([]);
    await page.locator("#write-list > :last-child .link").first().press("Enter");
    expect(await page.innerText("#source .ran[aria-current] code")).toBe("this.term = 1;");
    await page.getByRole("tab", { name: "Servers" }).click();
    await page.locator(".fields[open]").getByRole("button", { name: "ticks" }).press("Enter");
    expect(await stored()).toEqual(["this.ticks = 2", "this.ticks = 1", "this.ticks = 0"]);
    await page.keyboard.press("Escape");
    expect(await page.evaluate("document.activeElement.textContent")).toBe("ticks");
    await page.close();
  });

  test("a step outlasts the whole file and a reload, and on a phone its code follows the steps", async () => {
    const page = await open(await writeGreeterPage(), [], "Story");
    await page.setViewportSize({ width: 400, height: 700 });
    await page.locator("#steps .violation").click();
    await page.reload();
    await page.waitForSelector("#steps .violation :checked", { state: "attached" });
    await page.locator("#steps label").first().click();
    const [steps, code] = await Promise.all(["#steps", "#step-code"].map((each) => page.locator(each).boundingBox()));
    expect(code!.y - steps!.y).toBeLessThan(400);
    await page.getByRole("button", { name: "Whole file" }).first().click();
    await page.reload();
    await page.waitForSelector("#source .ran");
    await page.getByRole("tab", { name: "Story" }).click();
    expect(await page.locator("#steps input").first().isChecked()).toBe(true);
    await page.close();
  });

  test("a service's page shows the fields of the server that replied, and no votes", async () => {
    const trace = new Trace();
    trace.record(0, { ...runEvent({ lab: "3a", scenario: "store", servers: 2 }), role: "kv" });
    for (const server of [0, 1, 2]) trace.record(0, { kind: "boot", server, incarnation: 1 });
    trace.record(1, { kind: "invoke", server: 2, operation: 1, op: "get", key: "k" });
    trace.record(1, { kind: "send", server: 2, to: 1, call: 1, method: "KVServer.get", args: "{}" });
    trace.record(2, { kind: "deliver", server: 1, from: 2, call: 1, copy: 0 });
    trace.record(2, { kind: "answer", server: 1, to: 2, call: 1, reply: "{}" });
    trace.record(3, { kind: "return", server: 2, from: 1, call: 1 });
    trace.record(3, { kind: "ok", server: 2, operation: 1, value: "" });
    const states = [0, 1].map((server) => {
      const all = Object.entries({ "Raft.votedFor": "1", "KVServer.store": `{k: "of S${server}"}` });
      return { n: server + 1, server, fields: JSON.stringify({ currentTerm: 1, votedFor: 1, all }) };
    });
    const violation = { ...VIOLATION, n: 9, atUs: 3, servers: [2] };
    const runReport = runReportOf({ ...FAILED, violation, stats: { ...FAILED.stats, servers: 2 } });
    const file = join(folder, "service.html");
    const report = buildTimelineReport({ runReport, events: trace.events, states, impl: "starter" });
    writeFileSync(file, renderTimelinePage(report, readPageParts("timeline-page")));
    const page = await open(file, [], "Story");
    expect(await page.innerText("#service")).toBe('store {k: "of S1"}');
    expect(await page.innerText("#moment")).not.toContain("voted");
    expect(await graveFaults(page)).toEqual([]);
    await page.locator("#moment").getByRole("button", { name: "S0" }).click();
    expect(await page.innerText("#service")).toContain('"of S0"');
    await page.getByRole("tab", { name: "Servers" }).click();
    expect(await page.innerText(".fields[open]")).toMatch(/^All fields of S1\s+KVServer.store/);
    await page.close();
  });

  test("selecting a request also selects its duplicate, and the sender's event lists both", async () => {
    const trace = new Trace();
    trace.record(0, runEvent({ lab: "2a", scenario: "duplicate", servers: 2 }));
    trace.record(1, { kind: "send", server: 0, to: 1, call: 1, method: "Raft.ping", args: "{}" });
    for (const copy of [0, 1]) trace.record(2 + copy, { kind: "deliver", server: 1, from: 0, call: 1, copy });
    const runReport = runReportOf({
      ...FAILED,
      verdict: "pass",
      violation: undefined,
      stats: { ...FAILED.stats, servers: 2 },
    });
    const file = join(folder, "duplicate.html");
    const report = buildTimelineReport({ runReport, events: trace.events, impl: "starter" });
    writeFileSync(file, renderTimelinePage(report, readPageParts("timeline-page")));
    const page = await open(file);
    await page.evaluate(`{
      const pen = document.getElementById("canvas").getContext("2d"), { moveTo, lineTo } = pen;
      let start;
      window.arrows = [];
      pen.moveTo = (x, y) => moveTo.apply(pen, (start = [x, y]));
      pen.lineTo = (x, y) => {
        const isArrow = x - start[0] > 50 && y > start[1];
        if (isArrow) arrows.push({ x: (start[0] + x) / 2, y: (start[1] + y) / 2, width: pen.lineWidth });
        lineTo.call(pen, x, y);
      };
    }`);
    const arrows = async () => {
      await nextFrame(page);
      return (await page.evaluate<{ x: number; y: number; width: number }[]>("arrows")).slice(-2);
    };
    await page.keyboard.press("Home");
    await page.keyboard.press("ArrowRight");
    expect(await page.locator("#detail .message").count()).toBe(2);
    await page.keyboard.press("End");
    const [{ x, y, width: usual }] = await arrows();
    await page.locator("#canvas").click({ position: { x, y } });
    expect((await arrows()).map(({ width }) => width > usual)).toEqual([true, true]);
    await page.close();
  });

  test("repeats are one row until it is clicked", async () => {
    const run = new RunBuilder();
    run.idle(10);
    const n = run.add({ kind: "unmet", demand: "calm", servers: [], expected: "calm", got: "" });
    const outcome = { ...FAILED, violation: { ...VIOLATION, n }, stats: { ...FAILED.stats, servers: 3 } };
    const file = join(folder, "repeats.html");
    const report = buildTimelineReport({ runReport: runReportOf(outcome), events: run.events, impl: "starter" });
    writeFileSync(file, renderTimelinePage(report, readPageParts("timeline-page")));
    const page = await open(file);
    const heightPx = async () => (await page.locator("#space").boundingBox())!.height;
    expect(await heightPx()).toBeLessThan(1_000);
    // The fold is just above the last row.
    const { x, y, height } = (await page.locator("#space").boundingBox())!;
    await page.mouse.click(x + 300, y + height - 130);
    expect(await heightPx()).toBeGreaterThan(10_000);
    await page.close();
  });

  describe("the first screen", () => {
    const { events } = longRun(600, 5);
    const { n, atUs } = events[events.length - 1];
    const outcome = { ...FAILED, violation: { ...VIOLATION, n, atUs }, stats: { ...FAILED.stats, servers: 5 } };
    const broken = [{ rule: "a-rule", words: "a rule", source: "", servers: [1], n: 90, atUs: 0, what: "S1 errs" }];
    const runReport = runReportOf(outcome, { broken, waiting: [], hidden: [], readAgain: "" });
    const long = `send("<img src=x>", ${"argument, ".repeat(25)}last);`;
    const within = { name: "start", first: 1, last: 30 };
    const site = { file: "raft.ts", source: Array<string>(30).fill(long), within, line: 15, n: 90, when: "on S1" };
    const file = join(folder, "cause.html");
    const report = buildTimelineReport({ runReport, events, codeContext: { site }, impl: "starter" });
    writeFileSync(file, renderTimelinePage(report, readPageParts("timeline-page")));
    const chosen = (page: Page) => page.locator("#steps label:has(:checked)").getAttribute("class");
    const overflow = (page: Page, selector: string) =>
      page.evaluate(`[...document.querySelectorAll("${selector}")].filter((each) =>
        each.scrollWidth > each.clientWidth || (innerWidth > 1000 && each.scrollHeight > each.clientHeight)).length`);

    test("fits a laptop's window, with the cause, the failure and the whole marked line", async () => {
      const page = await open(file, [], "Story");
      await page.setViewportSize({ width: 1440, height: 780 });
      await nextFrame(page);
      expect([await page.innerText("h1"), await chosen(page)]).toEqual(["S1 errs.", "cause"]);
      expect(await page.innerText("#step-code .marked code")).toBe(long);
      expect(await overflow(page, "html, #steps, #moment, #step-code")).toBe(0);
      const [line, card] = await Promise.all([".marked", "#step-code"].map((each) => page.locator(each).boundingBox()));
      expect([line!.y > card!.y, line!.y + line!.height < card!.y + card!.height]).toEqual([true, true]);
      await page.close();
    });

    test("the steps and the tabs work with the keyboard, and the cluster follows", async () => {
      const page = await open(file, [], "Story");
      const before = await page.innerText("#moment");
      for (const key of ["Tab", "ArrowDown"]) await page.keyboard.press(key);
      await nextFrame(page);
      expect(await chosen(page)).not.toBe("cause");
      expect(await page.innerText("#moment")).not.toBe(before);
      for (const key of ["v", "Shift+Tab", "ArrowLeft"]) await page.keyboard.press(key);
      expect(await chosen(page)).toBe("violation");
      expect(await page.locator("#report").isVisible()).toBe(true);
      await page.close();
    });

    test.each(["light", "dark"] as const)(
      "no tab overflows a phone or fails axe in the %s scheme",
      async (colorScheme) => {
        const page = await open(file, [], "Story");
        await page.emulateMedia({ colorScheme });
        await page.setViewportSize({ width: 400, height: 850 });
        for (const tab of await page.getByRole("tab").all()) {
          await tab.click();
          expect([await overflow(page, "html"), await graveFaults(page)]).toEqual([0, []]);
        }
        await page.close();
      },
    );
  });

  describe("by keyboard", () => {
    const file = writeLongPage(3_000, 3);
    let page: Page;
    beforeAll(async () => (page = await open(file)));
    afterAll(() => page.close());
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key);
      await nextFrame(page);
    };

    test("the page has no serious accessibility violations", async () => expect(await graveFaults(page)).toEqual([]));

    test("it opens at the violation, and its title says what happened", async () => {
      expect(await page.locator("h1").textContent()).toBe(VIOLATION.what);
      expect(await page.locator(".cv-heading").textContent()).toBe("✕ Failure");
      expect(await page.getByRole("button", { name: "▲ Cause" }).count()).toBe(0);
      expect(await page.locator("#steps label:has(:checked)").textContent()).toContain(VIOLATION.expected);
    });

    test("n and p step through the key events, and v jumps to the violation", async () => {
      const end = await readAnnouncement(page);
      await press("p");
      const before = await readAnnouncement(page);
      expect(before).toMatch(/^[\d.]+ s, S\d/);
      expect(before).not.toBe(end);
      await press("n", "p");
      expect(await readAnnouncement(page)).toBe(before);
      await press("Home", "v");
      expect(await readAnnouncement(page)).toBe(end);
    });

    test("arrow keys move within and between lanes, and m jumps to a message's other end", async () => {
      await press("Home", "ArrowRight", "ArrowDown", "ArrowDown", "ArrowDown");
      const first = await readAnnouncement(page);
      const nameIn = (text: string | null) => /S\d/.exec(text!)![0];
      await press("ArrowRight");
      expect(nameIn(await readAnnouncement(page))).not.toBe(nameIn(first));
      await press("ArrowLeft");
      expect(nameIn(await readAnnouncement(page))).toBe(nameIn(first));
      const place = await slider(page).inputValue();
      await press("m");
      expect(await slider(page).inputValue()).not.toBe(place);
    });

    test("the slider moves the cluster view and the timeline", async () => {
      await slider(page).focus();
      await press("Home");
      expect(await page.getByRole("button", { name: "not started" }).count()).toBe(3);
      expect(await readAnnouncement(page)).toMatch(/^0\.000 s, tester/);
      await press("End");
      expect(await page.locator(".server.leader").textContent()).toMatch(/leader, term \d+/);
      expect(await slider(page).getAttribute("aria-valuetext")).toMatch(/^\d+\.\d+ s, /);
    });

    test("Space plays and pauses, and a server's menu leads to its state", async () => {
      await press("Home", "Space");
      await page.waitForSelector(".cv .message", { state: "attached" });
      await press("Space");
      expect(Number(await slider(page).inputValue())).toBeGreaterThan(0);
      // How far the run has played depends on real time, so go to a fixed point in the first term.
      await slider(page).fill("20");
      await nextFrame(page);
      await page.locator(".server.leader").focus();
      await press("Enter");
      expect(await graveFaults(page)).toEqual([]);
      await press("Enter");
      expect(await page.locator("#servers").innerText()).toMatch(/S1\s+leader\s+1/);
      await page.getByRole("tab", { name: "Full timeline" }).click();
      await page.locator("#frame").focus();
    });

    test("/ searches, Esc leaves the search field, and ? lists the shortcuts", async () => {
      await press("Escape", "v", "/");
      await page.keyboard.type("term 2, leader");
      await page.waitForSelector("#count >> text=No matches", { state: "attached" });
      expect(await page.locator("#words").inputValue()).toBe("term 2, leader");
      expect(await page.locator("#count").textContent()).toBe("No matches");
      await press("Escape", "?");
      expect(await page.locator("#words").inputValue()).toBe("term 2, leader");
      expect(await page.locator("#help").isVisible()).toBe(true);
      await press("Escape");
      expect(await page.locator("#help").isVisible()).toBe(false);
      await page.locator("#words").fill("");
      await page.waitForSelector("#count:empty", { state: "attached" });
    });

    test("lanes can be hidden and shown, but one always stays visible", async () => {
      await page.locator("#sift").click();
      for (const name of ["S0", "S1", "S2"]) await page.locator("#lanes button", { hasText: name }).click();
      expect(await page.locator("#heads span").allTextContents()).toEqual(["S2"]);
      for (const name of ["S0", "S1"]) await page.locator("#lanes button", { hasText: name }).click();
      expect(await page.locator("#heads span").count()).toBe(3);
    });

    test("clicking a row shows its details, including the message", async () => {
      await press("v");
      await page.locator("#method").selectOption("appendEntries");
      expect(await page.locator("#count").textContent()).toMatch(/^\d+ of \d+ rows$/);
      // Some rows belong to the tester, and have no message.
      for (let y = 150; y < 350 && (await page.locator("#detail .message").count()) === 0; y += 30) {
        await page.locator("#canvas").click({ position: { x: 300, y } });
      }
      expect(await page.locator("#detail .message pre").first().textContent()).toContain('"term"');
    });
  });
});
