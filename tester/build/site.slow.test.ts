import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync, inflateRawSync } from "node:zlib";
import { siteFolder } from "./site-folder";
import { raftlab } from "../cli/command.fixture";
import { collectSubmission } from "../grade/candidate/submission";
import { KeyboardDriver } from "../playground/hand/driver.fixture";
import { parseFragment } from "../playground/link";
import { KitCopy } from "../dev/docs/kit-copy";
import { kitRoot } from "../base/kit-root";
import { LoadedProgram } from "../engine/runtime/realm";
import { graveFaults } from "../report/accessibility.fixture";
import { unpackTimeline } from "../report/timeline/packing";
import { compile } from "../run/gate/compile";
import { findScenario, scenariosOf } from "../course/registry";
import { runOnce } from "../run/run-once";
import {
  describePlayground,
  examples,
  failureText,
  folders,
  isReady,
  LATE_ERROR,
  page,
  REFERENCE,
  replayToken,
  requests,
  run,
  served,
  TALKATIVE,
  untilStored,
  upload,
} from "./site.fixture";

/** The maximum total download of the page, including TypeScript and everything else that it loads on demand. */
const LOAD_MAX = 6_450_000;

/** Returns a file's transfer size, assuming that the web server compresses anything that isn't compressed already. */
function sentBytes(url: string): number {
  const { pathname } = new URL(url);
  const contents = readFileSync(join(kitRoot(), siteFolder(examples), pathname === "/" ? "index.html" : pathname));
  return pathname.endsWith(".packed") ? contents.length : gzipSync(contents).length;
}

/** The five panels of Figure 8 in the paper. The paper's S1 is S0 here, and its S5 is S4. */
const FIGURE_8 = [
  ["S0 Fire its timer", "+100 ms", "S2 Disconnect", "S3 Disconnect", "S4 Disconnect", "S0 Give a command", "+100 ms"],
  ["S0 Crash", "Heal all links", "S4 Fire its timer", "+100 ms", "S4 Disconnect", "S4 Give a command", "S4 Crash"],
  ["+100 ms", "Heal all links", "S0 Restart", "S0 Fire its timer", "+100 ms", "S0 Fire its timer", "+100 ms"],
  ["S0 Crash", "S4 Restart", "S4 Fire its timer", "+100 ms", "S4 Fire its timer"],
].flat();

async function downloadedFiles(): Promise<Record<string, string>> {
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#download")]);
  const files = Object.entries(unzipSync(readFileSync(await download.path())));
  return Object.fromEntries(files.map(([name, bytes]) => [name, strFromU8(bytes)]));
}

async function openZip(files: Record<string, string>): Promise<void> {
  const zip = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])));
  await page.setInputFiles("#upload", { name: "old.zip", mimeType: "application/zip", buffer: Buffer.from(zip) });
}

describePlayground(() => {
  test("the starter says what to write first, and that location opens in the editor", async () => {
    await isReady();
    expect(await page.innerText(".cm-activeLine")).toContain(`todo("2a", "`);
    // On a phone, the editor is below the cluster. Only the editor may scroll to the todo, not the page.
    await page.waitForFunction(`document.querySelector(".cm-scroller").scrollTop > 0`);
    expect(await page.evaluate("scrollY")).toBe(0);
    await page.setViewportSize({ width: 1280, height: 720 });
    // Nothing animates unasked. Without a GPU, an animation keeps a core busy.
    await page.locator("#picture .server").first().waitFor();
    expect(await page.getByRole("button", { name: /^Pause/ }).count()).toBe(0);
    expect(await page.locator("#readme details:not([open]) > img").count()).toBe(1);
    await page.emulateMedia({ reducedMotion: "reduce" });
    expect(await graveFaults(page)).toEqual([]);
    const loaded = requests.filter((url) => /^http/.test(url)).map(sentBytes);
    expect(loaded.reduce((sum, each) => sum + each)).toBeLessThan(LOAD_MAX);
    requests.length = 0;
    expect(await page.textContent("#readme")).not.toContain("make watch");
    expect(await run("initial-election", "1")).toContain("you still have to write the constructor of Raft");
    expect(await page.getAttribute("#report a", "href")).toBe("labs/2a/README.html#what-to-build");
    await page.click("#report button");
    expect(await page.innerText(".cm-activeLine")).toContain(`todo("2a", "the constructor of Raft")`);
    expect(requests.filter((url) => !url.startsWith("blob:"))).toEqual([]);
  });

  test("on the starter, Drive lists the missing code, and the scenes still play", async () => {
    await page.click("role=tab[name=Cluster]");
    const driver = new KeyboardDriver(page);
    await driver.press("Drive your own code");
    expect(await page.innerText("#verdict")).toBe(
      "To drive your own servers, first write the missing parts of Lab 2A:",
    );
    expect(await page.locator(".cv-bad").count()).toBe(0);
    await driver.press("Raft.requestVote");
    expect(await page.innerText(".cm-activeLine")).toContain(`todo("2a", "Raft.requestVote")`);
    await driver.press("Figure 8");
    await page.click("[title^='Next key event']");
    await page.waitForSelector(".cv-caption >> text=(a) S0 is the leader of term 2");
  });

  test("the tests are grouped, an edit keeps them, and another lab removes them", async () => {
    await run("", "1");
    expect(await page.locator("#tests li li").count()).toBe(scenariosOf("2a").length);
    expect(await page.locator("#tests > li").first().innerText()).toMatch(/Not started\s+Write the constructor/);
    expect(await page.locator("#tests > li").count()).toBeLessThan(3);
    await page.locator(".cm-content").press("x");
    expect([await page.isVisible("#tests"), await page.isVisible("#outdated")]).toEqual([true, true]);
    await page.locator(".cm-content").press("Control+z");
    expect([await page.isVisible("#tests"), await page.isVisible("#outdated")]).toEqual([true, false]);
    await new KeyboardDriver(page).press("Drive your own code");
    await page.selectOption("#lab", "2b");
    expect([await page.isVisible("#results"), await page.innerText("#verdict")]).toEqual([false, ""]);
    await page.selectOption("#lab", "2a");
  });

  test("a run has the same trace as on the command line, and its failure has a timeline", async () => {
    await upload(TALKATIVE);
    expect(await run("initial-election", "2..2")).toContain("Failed");
    const compiled = await compile(folders.add(TALKATIVE), "raft");
    if (!compiled.ok) throw new Error("it doesn't compile");
    const scenario = findScenario("2a", "initial-election")!;
    const { outcome } = await runOnce(new LoadedProgram(compiled.program), scenario, 2, "");
    const { token, traceHash } = outcome;
    expect(JSON.parse((await page.getAttribute("#report", "data-runs"))!)).toEqual([{ token, traceHash }]);
    await page.frameLocator("#timeline iframe").locator("body[data-ready]").waitFor();
    // A code frame needs the values that the lines read.
    const html = (await page.getAttribute("#timeline iframe", "srcdoc"))!;
    const data = inflateRawSync(Buffer.from(/id="data">([^<]*)/.exec(html)![1], "base64"));
    expect(unpackTimeline(String(data)).listings!.values.join()).toContain(" = ");
  });

  test("one bug is one row, and its page and its mark stay while the user types", async () => {
    await upload(`${LATE_ERROR}\nexport async function wait() { new Promise((done) => setTimeout(done, 9)); }`);
    const report = await run("", "1");
    expect(await page.locator("#tests > [data-verdict=fail]").count()).toBe(1);
    expect([report.includes("too late"), (await failureText()).includes("too late")]).toEqual([false, true]);
    await page.waitForSelector("#warnings >> text=await");
    await page.locator(".cm-content").press("Enter");
    expect(await page.innerText(".cm-line.marked")).toContain("too late");
    expect([await page.isVisible("#outdated"), await page.isVisible("#timeline iframe")]).toEqual([true, true]);
    const first = await page.getAttribute("#link", "href");
    await page.click("#tests > [data-verdict=fail] summary");
    await page.locator("#tests > [data-verdict=fail] li button").last().press("Enter");
    await page.waitForSelector(`#link:not([href="${first}"])`);
    expect(await graveFaults(page)).toEqual([]);
  });

  test("a token with an unknown story gets one sentence", async () => {
    await page.fill("#seeds", "2a/initial-election/1+q9.7.no-such-story");
    await page.click("#run");
    await page.waitForSelector("#state >> text=No tests ran.");
    expect((await page.innerText("#report")).trim()).toMatch(/^"no-such-story" isn't [^\n]*\.$/);
  });

  test("a hand-driven Figure 8 breaks a law, and its token and saved test both fail on the command line", async () => {
    const name = "older-term-committed-by-counting";
    const wrong = join(folders.add(), name);
    await raftlab(["mutants", name, "--write", join(wrong, "..")]);
    await upload(readFileSync(join(wrong, "raft.ts"), "utf8"));
    await page.selectOption("#lab", "2c");
    await page.click("role=tab[name=Cluster]");
    const driver = new KeyboardDriver(page);
    await driver.press("Drive your own code");
    await driver.press("+100 ms");
    expect(await page.innerText(".cv-clock")).toBe("0.100 s");
    await driver.make(...FIGURE_8.slice(0, -1));
    const before = await page.innerText("#token");
    await driver.make(FIGURE_8.at(-1)!, "Go to the violation");
    expect(await page.innerText("#verdict")).toMatch(/your servers break the law "All servers apply the same command/);
    expect(await page.innerText(".cv-caption")).toMatch(/At index 1, S\d applies a different command/);
    await page.setViewportSize({ width: 1400, height: 850 });
    await page.evaluate(`document.getElementById("cluster").scrollTop = 0`);
    await driver.waitForDrawing();
    const picture = await page.locator(".cv-picture").boundingBox();
    const player = await page.locator(".cv-bar").boundingBox();
    expect(picture!.y + picture!.height).toBeLessThanOrEqual(player!.y);
    const token = await page.innerText("#token");
    const hash = await page.innerText("#hash");
    expect(await replayToken(token, wrong)).toEqual({ code: 1, hash });
    expect(parseFragment((await page.getAttribute("#hand-link", "href"))!)?.token).toBe(token);

    await page.fill("#title", `Figure 8, ${process.pid}`);
    const [download] = await Promise.all([page.waitForEvent("download"), driver.press("Save as test")]);
    expect(await graveFaults(page)).toEqual([]);
    const [path, , savedToken, savedHash] = await page.locator("#saved code").allInnerTexts();
    // The format check and other suites read the kit's own my-tests/ while this test runs.
    const copy = new KitCopy();
    try {
      copy.copyBuild();
      await download.saveAs(join(copy.root, path));
      expect(await replayToken(savedToken, wrong, copy.root)).toEqual({ code: 1, hash: savedHash });
      expect((await replayToken(savedToken, REFERENCE, copy.root)).code).toBe(0);
    } finally {
      copy.remove();
    }
    await driver.press("Undo");
    expect(await page.innerText("#token")).toBe(before);
    await page.locator(".cm-content").press("x");
    expect([await page.isVisible("#picture"), await page.innerText("#verdict")]).toEqual([
      true,
      "Your code has changed since this run.",
    ]);
    await page.locator(".cm-content").press("Control+z");
    await untilStored("raft.ts", readFileSync(join(wrong, "raft.ts"), "utf8"));
    await page.reload();
    await page.waitForSelector(`#token >> text=${before}`);
    await page.selectOption("#servers", "3");
    await page.waitForSelector("#set-aside >> text=Undo brings back your earlier one");
    await driver.press("Undo");
    expect([await page.innerText("#token"), await page.inputValue("#servers")]).toEqual([before, "5"]);
    await page.selectOption("#lab", "2a");
  });

  test("work can be exported as a submission zip and imported again", async () => {
    page.on("dialog", (dialog) => void dialog.accept("log.ts"));
    await page.click("#add");
    const [download] = await Promise.all([page.waitForEvent("download"), page.click("#download")]);
    const file = join(tmpdir(), `playground-${process.pid}.zip`);
    await download.saveAs(file);
    const { files, problem } = collectSubmission(file);
    expect(problem).toBeUndefined();
    const top = files.map(({ name }) => name).filter((name) => !name.startsWith("versioned/"));
    expect(top.sort()).toEqual(["client.ts", "log.ts", "raft.ts", "server.ts"]);
    await page.click("#remove");
    expect(await page.innerText("#files")).not.toContain("log.ts");
    await page.setInputFiles("#upload", file);
    await page.waitForSelector("#files >> text=log.ts");
  });

  test("a zip comes back whole, and Undo brings back what it replaced, also after a reload", async () => {
    const mine = await downloadedFiles();
    const files = {
      "raft.ts": "// backup",
      "util/spare.ts": "// spare",
      "notes.md": "é\r\n",
      "raft.test.ts": "// test",
      "photo.png": "\0é",
    };
    const asked = page.waitForEvent("dialog");
    await openZip(files);
    expect((await asked).message()).toMatch(/^This replaces your raft\.ts\. /);
    await untilStored("notes.md", files["notes.md"]);
    await page.reload();
    await isReady();
    expect(await downloadedFiles()).toEqual({ ...mine, ...files });
    expect(await graveFaults(page)).toEqual([]);
    await page.click("#attached-count");
    await page.click("role=button[name='Remove photo.png']");
    expect(Object.keys(await downloadedFiles())).not.toContain("photo.png");
    await page.click("#undo-files");
    expect(await page.innerText("#attached")).toContain("photo.png");
    await page.click("#undo-files");
    expect(await downloadedFiles()).toEqual(mine);
  });

  test("if the browser refuses to store, a phone shows the warning beside the editor, before any edit", async () => {
    const other = await page.context().newPage();
    await other.addInitScript(`IDBObjectStore.prototype.put = () => { throw new Error("full"); }`);
    await other.goto(served.address);
    await other.waitForSelector(".cm-line");
    await other.locator("#editor").scrollIntoViewIfNeeded();
    expect([await other.evaluate("scrollY > 0"), (await other.locator("#unkept").boundingBox())?.y]).toEqual([true, 0]);
    await other.close();
  });

  test("beside a large PDF, every version comes back after a reload and ten undos and redos", async () => {
    const versions = [await downloadedFiles()];
    for (const letter of "ab") {
      const files = { "raft.ts": `// ${letter}`, "report.pdf": `%PDF\0${letter.repeat(2 ** 20)}` };
      await openZip(files);
      await untilStored("raft.ts", files["raft.ts"]);
      await page.click("role=tab[name='raft.ts']");
      await page.locator(".cm-content").fill(`// edited ${letter}`);
      await untilStored("raft.ts", `// edited ${letter}`);
      versions.push({ ...versions[0], ...files, "raft.ts": `// edited ${letter}` });
    }
    await page.reload();
    await isReady();
    // Only a zip that is compressed in a worker is still under way after the click.
    const clicked = `document.getElementById("download").click(), new Promise(setTimeout)`;
    const isShown = `(${clicked}).then(() => document.querySelector("progress").checkVisibility())`;
    expect((await Promise.all([page.evaluate(isShown), page.waitForEvent("download")]))[0]).toBe(true);
    const steps = [
      ["undo", 1],
      ["undo", 0],
      ["redo", 1],
      ["redo", 2],
    ] as const;
    for (let round = 0; round < 5; round++)
      for (const [direction, version] of steps) {
        await page.click(`#${direction}-files`);
        expect(await downloadedFiles()).toEqual(versions[version]);
      }
  });

  test("the result appears only if the types were checked and have no errors", async () => {
    const summarize = async (text: string): Promise<string> => {
      await upload(text);
      await run("lone-server", "grade");
      await page.waitForSelector("#summary:not(:has-text('Checking'))");
      return page.innerText("#summary");
    };
    page.removeAllListeners("dialog");
    expect(await summarize(LATE_ERROR)).toMatch(/^Lab 2A: /);
    expect(await summarize(`${LATE_ERROR}\nexport const wrong: boolean = 0;`)).toBe(
      "0 of 1 test passed, but the code has type errors.",
    );
    await page.route("**/playground-language.js.packed", (route) => route.fulfill({ status: 404 }), { times: 1 });
    await page.reload();
    await isReady();
    expect(await summarize(LATE_ERROR)).toBe("0 of 1 test passed. There are no points without a type check.");
    expect(await page.innerText("#errors")).toMatch(/^The types weren't checked: can't load playground-language/);
  });

  test("the handbook's search finds sections, and it links back to the playground", async () => {
    await page.goto(`${served.address}labs/2a/README.html`);
    await page.fill("#search", "restart persister");
    expect(await graveFaults(page)).toEqual([]);
    await page.click("nav", { position: { x: 1, y: 1 } });
    expect(await page.isVisible("#found")).toBe(false);
    await page.click("#search");
    const second = await page.locator("#found a").nth(1).getAttribute("href");
    const expected = new URL(second!, page.url()).href;
    for (const key of ["ArrowDown", "ArrowDown", "ArrowDown", "ArrowUp", "Enter"]) await page.keyboard.press(key);
    await page.waitForURL(expected);
    await page.goto(`${served.address}docs/students/playground.html`);
    await page.fill("#search", "drive it by hand");
    await page.keyboard.press("Enter");
    expect([new URL(page.url()).hash, await page.isVisible("#found")]).toEqual(["#drive-it-by-hand", false]);
    await page.click("header a");
    await isReady();
    expect(await page.innerText("#files")).toContain("log.ts");
    expect(await page.getByRole("button", { name: "Play", exact: true }).count()).toBe(1);
  });
});
