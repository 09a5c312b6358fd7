/** Opens each kind of page in Firefox and WebKit. Their details are tested in Chromium. */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { kitRoot } from "../base/kit-root";
import type { LoopbackServer } from "../base/loopback-server";
import { raftlab } from "../cli/command.fixture";
import { StartedCluster } from "../cli/live/live.fixture";
import { describeIf } from "../dev/skip.fixture";
import { inspectLines } from "../explain/replay/lines.fixture";
import { sampleGrades } from "../grade/pages/class-grades.fixture";
import { writeReports } from "../grade/pages/reports.fixture";
import { renderDocument } from "../report/markup";
import { readPageParts } from "../report/page-parts";
import { GREETER } from "../report/timeline/greeter.fixture";
import { renderRunPage } from "../report/timeline/run-page";
import { DrivenBrowser, OTHER_BROWSERS } from "../report/webdriver.fixture";
import { toyRaft } from "../run/toy.fixture";
import { serveFolder } from "./folder-server";
import { buildSite } from "./site";
import { folders, REFERENCE, replayToken, TALKATIVE } from "./site.fixture";

// The checkout's own site stays as it is.
jest.mock("./site-folder", () => ({ siteFolder: () => ".raftlab/browsers-site" }));

// Only a hang takes this long.
jest.setTimeout(600_000);

/**
 * WebDriver reports no errors of a page, so the page collects them in `thrown`. A ResizeObserver's event only says that
 * its next call waits for the next frame.
 */
const COLLECT_ERRORS = `(() => {
  window.thrown = [];
  addEventListener("error", ({ message }) => message.startsWith("ResizeObserver") || thrown.push(message));
  addEventListener("unhandledrejection", ({ reason }) => thrown.push(String(reason)));
})()`;

const CLASS = sampleGrades(9);

/** Returns the smallest width or height of an element, and of the ancestors that clip it. */
const SMALLEST_SIDE = `(element) => {
  const boxes = [element];
  for (let above = element.parentElement; above !== null; above = above.parentElement)
    if (getComputedStyle(above).overflow !== "visible") boxes.push(above);
  return Math.min(...boxes.map((box) => box.getBoundingClientRect()).flatMap(({ width, height }) => [width, height]));
}`;

/** Each kind of page that is a file, and its main content. */
const FILES = [
  ["a failure", "failure.html", ".ran-lines"],
  ["performance", "performance.html", ".plot polyline"],
  ["a class", "report.html", "#submissions-table tbody tr"],
  ["a student", `students/${CLASS[1].submission}/index.html`, "main table"],
  ["a history", "history.html", "#canvas .bar"],
  ["the handbook", "site/labs/2a/README.html", "main table"],
];

const folder = folders.add();
const CORRECT = readFileSync(join(kitRoot(), REFERENCE, "raft.ts"), "utf8");
let served: LoopbackServer;

/** The new script comes before the page's security policy, which therefore allows it. */
function collectErrorsIn(file: string): void {
  const html = readFileSync(join(folder, file), "utf8");
  writeFileSync(join(folder, file), html.replace("<head>", `<head><script>${COLLECT_ERRORS}</script>`));
}

async function writePages(): Promise<void> {
  const failure = renderRunPage(await inspectLines(GREETER), "starter", readPageParts("timeline-page"), {})!;
  writeFileSync(join(folder, "failure.html"), failure);
  const { stdout } = await raftlab(["test", "2a", "--impl", folders.add(CORRECT)]);
  cpSync(join(kitRoot(), /^Performance: (.+)$/m.exec(stdout)![1]), join(folder, "performance.html"));
  writeReports(CLASS, folder, {});
  await raftlab(["check-history", "tester/history/read/samples/c01-bad.txt", "--html", join(folder, "history.html")]);
  cpSync((await buildSite(kitRoot(), undefined, "2a")).folder, join(folder, "site"), { recursive: true });
  writeFileSync(join(folder, "broken.html"), renderDocument({ title: "", style: "", body: "", script: "missing();" }));
  for (const file of ["broken.html", "site/index.html", ...FILES.map(([, each]) => each)]) collectErrorsIn(file);
}

beforeAll(async () => {
  if (OTHER_BROWSERS.some(({ isInstalled }) => isInstalled)) await writePages();
  served = await serveFolder(join(folder, "site"), 0);
});

afterAll(() => {
  served.server.close();
  folders.remove();
});

for (const kind of OTHER_BROWSERS)
  describeIf(kind.isInstalled, `no ${kind.name}`)(`in ${kind.name}`, () => {
    const browser = new DrivenBrowser(kind);
    beforeAll(() => browser.start());
    afterAll(() => browser.close());

    /** Waits for an element or an error, and expects the element to have a size. */
    async function expectToSee(selector: string): Promise<void> {
      const found = `document.querySelector(${JSON.stringify(selector)})`;
      await browser.until(`${found} !== null || thrown.length > 0`);
      expect(await browser.read("thrown")).toEqual([]);
      expect(await browser.read(`(${SMALLEST_SIDE})(${found})`)).toBeGreaterThan(5);
    }

    test("a script's error is noticed", async () => {
      await browser.goTo(pathToFileURL(join(folder, "broken.html")).href);
      expect(await browser.read("thrown")).toHaveLength(1);
    });

    test.each(FILES)("the page of %s shows its content", async (_, file, selector) => {
      await browser.goTo(pathToFileURL(join(folder, file)).href);
      await expectToSee(selector);
    });

    test("the page of a live cluster shows its servers", async () => {
      const cluster = new StartedCluster(kind.name);
      try {
        await browser.goTo((await cluster.until(/http:\S+secret=\w+/))[0]);
        // An error before this line would leave the picture empty.
        await browser.read(COLLECT_ERRORS);
        await expectToSee(".server.leader");
      } finally {
        await browser.goTo("about:blank");
        cluster.signal("SIGINT");
        await cluster.ended;
      }
    });

    describe("the playground", () => {
      const TOKEN = "2a/lone-server/1";

      async function load(): Promise<void> {
        await browser.goTo(served.address);
        await browser.until("document.body.dataset.ready || thrown.length > 0");
      }

      async function open(text: string): Promise<void> {
        await browser.read("void (window.confirm = () => true)");
        await browser.upload("#upload", join(folders.add(text), "raft.ts"));
        await browser.until(`document.getElementById("upload").value === ""`);
      }

      async function run(text: string): Promise<{ verdict: string; cause: string; hash: string }> {
        await open(text);
        await browser.read(
          `(document.getElementById("seeds").value = "${TOKEN}", document.getElementById("run").click())`,
        );
        await browser.until(`!document.getElementById("run").disabled`);
        expect(await browser.read(`[...thrown, document.getElementById("notes").textContent]`)).toEqual([""]);
        return browser.read(`{
          verdict: document.querySelector("#tests > li").dataset.verdict,
          cause: document.querySelector("#tests > li > div > span").textContent,
          hash: JSON.parse(document.getElementById("report").dataset.runs)[0].traceHash,
        }`);
      }

      beforeAll(load);

      test("shows the editor and the cluster, and keeps a file over a reload", async () => {
        await open("// my own");
        // Until the file is stored, the page objects to a reload.
        await browser.until(`dispatchEvent(new Event("beforeunload", { cancelable: true }))`);
        await load();
        await expectToSee(".cm-line");
        await expectToSee("#picture .server");
        expect(await browser.read(`document.querySelector(".cm-content").textContent`)).toBe("// my own");
      });

      test.each([
        ["a pass", CORRECT, "pass", 0],
        ["a failure", TALKATIVE, "fail", 1],
      ])("%s has the command line's trace", async (_, text, verdict, code) => {
        const played = await run(text);
        expect(played.verdict).toBe(verdict);
        expect(await replayToken(TOKEN, folders.add(text))).toEqual({ code, hash: played.hash });
      });

      test.each([
        ["an endless loop", "while (me >= 0);", "fail", /must not loop forever/],
        ["a lack of memory", "console.log(new Uint8Array(2 ** 30).fill(1).length);", "fail", /the tester's limits/],
        [
          "a deep recursion",
          "const f = (n: number): number => n && f(n - 1) + 1; f(3_000);",
          "unknown",
          /browser's limit/,
        ],
      ])("%s is named", async (_, statements, verdict, cause) => {
        expect(await run(toyRaft(statements))).toMatchObject({ verdict, cause: expect.stringMatching(cause) });
      });

      test("checks the types", async () => {
        await run(`${TALKATIVE}\nexport const wrong: boolean = 0;`);
        await browser.until(`document.getElementById("errors").textContent`);
        expect(await browser.read(`document.getElementById("errors").textContent`)).toContain("not assignable");
      });
    });
  });
