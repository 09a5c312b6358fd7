/** Tests the pages in a real browser. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import type { Grade } from "../result";
import { hasChromium, launchChromium, UNOPTIMIZED } from "../../report/chromium";
import { graveFaults } from "../../report/accessibility.fixture";
import { curveWith } from "../../report/performance/curves.fixture";
import { gradeOf, labWith, MIXED_GRADE, testWith, UNJUDGED_GRADE } from "../grade.fixture";
import { writeReports } from "./reports.fixture";
import { sampleGrades } from "./class-grades.fixture";
import { describeIf } from "../../dev/skip.fixture";

const CLASS = sampleGrades(300);
/** The limit on DOM elements. The heat map has 38,400 cells, but is a single element. */
const ELEMENTS_MAX = 20_000;

const folder = mkdtempSync(join(tmpdir(), "grades-"));
afterAll(() => rmSync(folder, { recursive: true }));

describeIf(hasChromium, "no Chromium")("in Chromium", () => {
  let browser: Browser;
  let page: Page;
  const requests: string[] = [];
  const errors: string[] = [];

  const failuresOf = ({ labs }: Grade) => labs.flatMap(({ tests }) => tests.flatMap(({ failure }) => failure ?? []));
  const failing = CLASS.find((grade) => /^student-\d+$/.test(grade.submission) && failuresOf(grade).length > 0)!;
  const own = join(folder, "students", failing.submission);

  beforeAll(async () => {
    mkdirSync(join(own, "timelines"), { recursive: true });
    for (const { token } of failuresOf(failing))
      writeFileSync(join(own, "timelines", `${token.replaceAll("/", "-")}.html`), "<title>here</title>");
    writeReports(CLASS, folder, {});
    const thoroughness = { runs: 9, situations: 8, once: 7, unseen: 0.1 };
    const curves = [curveWith(300, 600), curveWith(300, 600, { links: "slow", limitMs: 20_000 })];
    const passing: Grade = {
      ...gradeOf("grace", [labWith([testWith({ curves })], { points: 100, earned: 100, thoroughness })]),
      students: [{ name: "María Sørensen", id: "20417", login: "msoren", section: "" }],
      lateness: { days: 1, percent: 0 },
    };
    writeReports([passing, MIXED_GRADE, UNJUDGED_GRADE], join(folder, "small"), {});
    browser = await launchChromium(UNOPTIMIZED);
    page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
    page.setDefaultTimeout(120_000);
    page.on("request", (request) => requests.push(request.url()));
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("dialog", (dialog) => errors.push(dialog.message()));
    page.on("console", (line) => errors.push(line.text()));
    await page.goto(pathToFileURL(join(folder, "report.html")).href);
  });
  afterAll(() => browser.close());

  const shown = () => page.locator("#submissions-table tbody tr:visible").count();
  const cellText = () => page.locator("#heat-cell").textContent();

  test("the page has a bounded number of elements", async () => {
    expect(await page.locator("*").count()).toBeLessThan(ELEMENTS_MAX);
  });

  test.each(["light", "dark"] as const)(
    "axe finds no serious accessibility violations in the %s color scheme",
    async (colorScheme) => {
      const small = await browser.newPage({ colorScheme, viewport: { width: 400, height: 850 } });
      small.setDefaultTimeout(120_000);
      await small.goto(pathToFileURL(join(folder, "small", "report.html")).href);
      for (const summary of await small.locator(".fold > summary").all()) await summary.click();
      expect(await graveFaults(small)).toEqual([]);
      expect(await small.evaluate("document.documentElement.scrollWidth")).toBe(400);
      expect(await small.locator("#thoroughness").isVisible()).toBe(false);
      await small.getByRole("link", { name: "How thoroughly" }).click();
      expect(await small.locator("#thoroughness").isVisible()).toBe(true);
      const tooWide = `[...document.querySelectorAll(".frame, details, table")].filter((each) => each.scrollWidth > each.offsetWidth)`;
      expect(await small.evaluate(`${tooWide}.map((each) => each.closest("section").id)`)).toEqual([]);
      expect(await small.locator("#submissions td.number").first().getAttribute("data-heading")).toBe("total");
      for (const { submission } of [MIXED_GRADE, UNJUDGED_GRADE]) {
        await small.goto(pathToFileURL(join(folder, "small", "students", submission, "index.html")).href);
        expect(await graveFaults(small)).toEqual([]);
        expect(await small.evaluate("document.documentElement.scrollWidth")).toBe(400);
      }
      await small.close();
    },
  );

  test.each([400, 560, 1400])("no label of the histogram is wider than its column at %d px", async (width) => {
    await page.setViewportSize({ width, height: 900 });
    const labels = `[...document.querySelectorAll("#points li > :first-child")]`;
    expect(await page.evaluate(`${labels}.map((each) => each.scrollWidth > each.clientWidth)`)).toEqual(
      Array(12).fill(false),
    );
  });

  test("submissions are sorted and filtered", async () => {
    await page.getByRole("button", { name: "total of 600" }).click();
    const first = await page.locator("#submissions-table tbody tr").first().textContent();
    expect(first).toContain("600 ✓");
    await page.fill("#filter-name", "<script>");
    expect(await shown()).toBe(CLASS.filter(({ submission }) => submission.includes("<script>")).length);
    await page.fill("#filter-name", "");
    await page.selectOption("#filter-status", "rejected");
    expect(await shown()).toBe(CLASS.filter(({ labs }) => labs[0].status === "rejected").length);
    await page.selectOption("#filter-status", "all");
    expect(await shown()).toBe(300);
  });

  test("the search finds ids, logins and names however they are typed, and the filter finds late work", async () => {
    const small = await browser.newPage();
    await small.goto(pathToFileURL(join(folder, "small", "report.html")).href);
    const names = () => small.locator("#submissions-table tbody tr:visible a").allTextContents();
    for (const query of ["20417", "MSOREN", "maria", "Mari\u0301a", "Sørensen, María", "sorensen"]) {
      await small.fill("#filter-name", query);
      expect([query, await names()]).toEqual([query, ["grace"]]);
    }
    await small.fill("#filter-name", "");
    await small.selectOption("#filter-status", "late");
    expect(await names()).toContain("grace");
    expect(await names()).not.toContain(UNJUDGED_GRADE.submission);
    await small.getByRole("button", { name: "Full screen" }).click();
    await small.waitForSelector("#failovers:fullscreen");
    await small.close();
  });

  /** Whether the heat map's canvas shows more than its background. */
  const IS_DRAWN = `(() => {
    const canvas = document.getElementById("heat-canvas");
    const { width, height } = canvas;
    return width > 300 && new Set(new Uint32Array(canvas.getContext("2d").getImageData(0, 0, width, height).data.buffer)).size > 3;
  })()`;
  const openFolds = (of: Page) => of.locator("details.fold[open]").count();

  test("printing opens the folded views, draws the heat map at once, and folds them again", async () => {
    const fresh = await browser.newPage();
    fresh.setDefaultTimeout(120_000);
    await fresh.goto(`${pathToFileURL(join(folder, "small", "report.html")).href}#laws`);
    expect(await openFolds(fresh)).toBe(1);
    const seen = `[document.querySelectorAll("details.fold[open]").length, ${IS_DRAWN}]`;
    await fresh.evaluate(`addEventListener("beforeprint", () => { window.printed = ${seen}; })`);
    await fresh.pdf();
    expect(await fresh.evaluate("window.printed")).toEqual([3, true]);
    expect(await openFolds(fresh)).toBe(1);
    await fresh.close();
  });

  test("a link in the navigation opens a folded view", async () => {
    expect(await openFolds(page)).toBe(0);
    await page.getByRole("link", { name: "Heat map" }).click();
    expect(await openFolds(page)).toBe(1);
    await page.evaluate(
      "new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(drawn))))",
    );
    expect(await page.evaluate(IS_DRAWN)).toBe(true);
  });

  test("the heat map supports keyboard navigation and describes each cell", async () => {
    await page.locator("#heat-frame").focus();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("End");
    const before = await cellText();
    expect(before).toMatch(/^\S.* \(.* points\), 3b\/.*(passed|failed|unknown|not started|not run|rejected|no grade)/);
    await page.keyboard.press("PageDown");
    expect(await cellText()).not.toBe(before);
  });

  test("the heat map describes the cell under the pointer", async () => {
    const box = (await page.locator("#heat-frame").boundingBox())!;
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
    await expect(cellText()).resolves.toMatch(/2c|2d/);
  });

  test("all submissions affected by a cause are listed on request", async () => {
    const cluster = page.locator(".cluster").first();
    const count = Number(await cluster.locator("b").first().textContent());
    const names = cluster.locator("> div > small");
    await names.locator("button").click();
    expect(await names.locator("a").count()).toBe(count);
  });

  test("Enter opens a student's page from the heat map, and the page links to its timeline", async () => {
    await page.locator("#heat-frame").focus();
    await Promise.all([page.waitForNavigation(), page.keyboard.press("Enter")]);
    expect(page.url()).toContain("/instructor/");
    await page.goto(pathToFileURL(join(own, "index.html")).href);
    await page.getByText("See how it happened").first().click();
    await page.waitForURL(/\/timelines\//);
    expect(await page.title()).toBe("here");
  });

  test("the pages request no other files, and no script injected through a name runs", () => {
    expect(requests.filter((url) => !url.startsWith("file:"))).toEqual([]);
    expect(errors).toEqual([]);
  });
});
