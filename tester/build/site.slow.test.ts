import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync, inflateRawSync } from "node:zlib";
import type { Browser, Page } from "playwright-core";
import { serveFolder } from "./folder-server";
import { buildSite } from "./site";
import { siteFolder } from "./site-folder";
import { raftlab, runNode } from "../cli/command.fixture";
import { collectSubmission } from "../grade/candidate/submission";
import { KeyboardDriver } from "../playground/hand/driver.fixture";
import { linkedIn } from "../playground/link";
import { KitCopy } from "../dev/docs/kit-copy";
import { builtPath } from "../base/outputs";
import { kitRoot } from "../base/kit-root";
import { LoadedProgram } from "../engine/realm/realm";
import { graveFaults } from "../report/accessibility.fixture";
import { hasChromium, launchChromium, NO_CHROMIUM, UNOPTIMIZED } from "../report/chromium";
import { unpackTimeline } from "../report/timeline/packing";
import { compile } from "../run/gate/compile";
import { findScenario, labNames, labPart, scenariosOf } from "../course/registry";
import { runOnce } from "../run/run";
import { ToyFolders, toyRaft } from "../run/toy.fixture";
import { extraTest } from "../dev/sample.fixture";
import { assembleVersionedReference } from "../dev/versioned-reference.fixture";

/** The maximum total download of the page, including TypeScript and everything else that it loads on demand. */
const LOAD_MAX = 6_350_000;

const examples = mkdtempSync(join(tmpdir(), "examples-"));
afterAll(() => rmSync(examples, { recursive: true }));

/** Returns a file's transfer size, assuming that the web server compresses anything that isn't compressed already. */
function sentBytes(url: string): number {
  const { pathname } = new URL(url);
  const contents = readFileSync(join(kitRoot(), siteFolder(examples), pathname === "/" ? "index.html" : pathname));
  return pathname.endsWith(".packed") ? contents.length : gzipSync(contents).length;
}

/** Not a real Raft, but it sends requests, sleeps, uses random numbers and saves state. */
const TALKATIVE =
  'import { randomInt } from "node:crypto"; ' +
  toyRaft(`const tick = async () => {
      console.log(new Date(), Math.random(), randomInt(1000));
      persister.save(String(await peers[0].call("Raft.requestVote", { me })));
      setTimeout(tick, 100 * Math.random());
    };
    void tick();`);

const LATE_ERROR = toyRaft(`setTimeout(async () => {
      console.log("still fine");
      throw new Error("too late");
    }, 200);`);

/** The five panels of Figure 8 in the paper. The paper's S1 is S0 here, and its S5 is S4. */
const FIGURE_8 = [
  ["S0 Fire its timer", "+100 ms", "S2 Disconnect", "S3 Disconnect", "S4 Disconnect", "S0 Give a command", "+100 ms"],
  ["S0 Crash", "Heal all links", "S4 Fire its timer", "+100 ms", "S4 Disconnect", "S4 Give a command", "S4 Crash"],
  ["+100 ms", "Heal all links", "S0 Restart", "S0 Fire its timer", "+100 ms", "S0 Fire its timer", "+100 ms"],
  ["S0 Crash", "S4 Restart", "S4 Fire its timer", "+100 ms", "S4 Fire its timer"],
].flat();

const REFERENCE = "solutions-private/reference";

if (!hasChromium) test.skip(NO_CHROMIUM, () => undefined);
else
  describe("the playground", () => {
    let browser: Browser;
    let page: Page;
    let served: Awaited<ReturnType<typeof serveFolder>>;
    const requests: string[] = [];
    const folders = new ToyFolders();

    beforeAll(async () => {
      cpSync(folders.add(LATE_ERROR), join(examples, "late-error"), { recursive: true });
      served = await serveFolder(await buildSite(kitRoot(), examples, labNames().join()), 0);
      browser = await launchChromium(UNOPTIMIZED);
      page = await (await browser.newContext({ viewport: { width: 400, height: 850 } })).newPage();
      page.context().setDefaultTimeout(120_000);
      page.on("request", (request) => requests.push(request.url()));
      await page.goto(served.address);
    });

    afterAll(async () => {
      folders.remove();
      await browser.close();
      served.server.close();
    });

    const isReady = () => page.waitForSelector("body[data-ready]");

    const edit = (text: string) => open({ "raft.ts": text });

    async function open(files: Record<string, string>): Promise<void> {
      const kept = JSON.stringify(JSON.stringify(files));
      await page.evaluate(`localStorage.setItem("raftlab.submission", ${kept})`);
      await page.reload();
      await isReady();
    }

    /** Opens a raft.ts from disk. This reuses the running compilers, which a new page would have to restart. */
    async function upload(text: string): Promise<void> {
      page.once("dialog", (dialog) => void dialog.accept());
      await page.setInputFiles("#upload", { name: "raft.ts", mimeType: "text/plain", buffer: Buffer.from(text) });
      await page.waitForFunction(
        `JSON.parse(localStorage.getItem("raftlab.submission"))?.["raft.ts"] === ${JSON.stringify(text)}`,
      );
    }

    async function run(name: string, seeds: string): Promise<string> {
      await page.selectOption("#test", name);
      await page.fill("#seeds", seeds);
      await page.click("#run");
      await page.waitForSelector("#run:enabled");
      return page.innerText("#report");
    }

    const failureText = () => page.frameLocator("#timeline iframe").locator("body[data-ready]").innerText();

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
      expect(await run("initial-election", "1")).toContain("you still have to write the constructor of Raft");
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

    extraTest("the editor offers TypeScript completions, and reports errors", async () => {
      await edit('import type { ApplyMsg } from "raftlab";\nexport const message: ApplyMsg = { index: 1, ');
      requests.length = 0;
      await page.click(".cm-content");
      await page.keyboard.press("Control+End");
      await page.keyboard.type("com");
      await page.waitForSelector(".cm-tooltip-autocomplete >> text=command");
      await page.keyboard.press("Enter");
      expect(await page.innerText(".cm-activeLine")).toMatch(/\{ index: 1, command$/);
      expect(await graveFaults(page)).toEqual([]);
      await page.keyboard.type(": 7 };");
      await page.keyboard.press("Control+Shift+M");
      await page.waitForSelector(".cm-panel-lint >> text=raft.ts exports no class Raft");
      expect(requests.filter((url) => !url.startsWith("blob:"))).toEqual([]);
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

    for (const [lab, name] of [
      ["1b", "lost-release"],
      ["4c", "restart"],
      ["5a", "join"],
      ["6a", "add-servers"],
    ])
      extraTest(`${lab}/${name} has the same trace as on the command line`, async () => {
        const impl =
          lab === "6a" ? join(kitRoot(), "solutions-private/members/reference") : assembleVersionedReference();
        const compiled = await compile(impl, labPart(lab).role);
        if (!compiled.ok) throw new Error("it doesn't compile");
        const texts = compiled.program.files.map((file) => [file, readFileSync(join(impl, file), "utf8")] as const);
        await open(Object.fromEntries(texts));
        await page.selectOption("#lab", lab);
        expect(await run(name, "1..1")).toContain("Passed");
        const { outcome } = await runOnce(new LoadedProgram(compiled.program), findScenario(lab, name)!, 1, "");
        expect(await page.getAttribute("#report", "data-runs")).toContain(outcome.traceHash);
        await page.selectOption("#lab", "2a");
      });

    extraTest("an example fails, clicking an event opens its line, and the user's code is kept", async () => {
      await edit("// my own");
      await page.selectOption("#example", "late-error");
      await run("initial-election", "1");
      expect(await failureText()).toContain("too late");
      await page.locator(".cm-activeLine", { hasText: "too late" }).waitFor();
      await page.frameLocator("#timeline iframe").getByRole("tab", { name: "Full timeline" }).click();
      for (const words of ["still fine", "too late"]) {
        await page.frameLocator("#timeline iframe").locator("#detail li", { hasText: words }).click();
        await page.locator(".cm-activeLine", { hasText: words }).waitFor();
      }
      await page.keyboard.type("Math.sin(1);");
      await page.keyboard.press("Control+Shift+M");
      await page.waitForSelector(".cm-panel-lint >> text=Math.sin isn't exact");
      await page.selectOption("#example", "");
      expect(await page.innerText(".cm-content")).toBe("// my own");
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

    extraTest("an infinite loop is reported, and a run can be stopped", async () => {
      await edit(toyRaft("while (me >= 0);"));
      await run("initial-election", "1");
      expect(await failureText()).toContain("stuck in a loop at");
      await edit(toyRaft("const wait = () => setTimeout(wait, 1); wait();"));
      await page.selectOption("#test", "");
      await page.fill("#seeds", "1000");
      await page.click("#run");
      await page.click("#stop");
      expect(await page.innerText("#state")).toBe("Stopped.");
      expect(await run("initial-election", "1")).toContain("Failed");
    });

    extraTest("a shared link opens and runs its code, and the user's own code is kept", async () => {
      await edit("// my own");
      const folder = folders.add(TALKATIVE);
      const { stdout } = await raftlab(["link", "2a/initial-election/2", "--impl", folder, "--site", served.address]);
      await page.goto(stdout.trim());
      await isReady();
      await page.waitForSelector("#run:enabled");
      expect(await page.innerText("#link")).toContain("2a/initial-election/2");
      await page.click("#linked a");
      await isReady();
      expect(await page.innerText(".cm-content")).toBe("// my own");
    });

    extraTest(
      "invalid seeds run nothing, a token replays its run, and a type error appears above the report",
      async () => {
        await edit(`${TALKATIVE}\nexport const wrong: boolean = 0;`);
        await run("", "9..2");
        expect(await page.isVisible("#results")).toBe(false);
        await run("", "2a/re-election/3");
        await page.waitForSelector("#errors >> text=not assignable to type 'boolean'");
        expect(await page.inputValue("#seeds")).toBe("3..3");
        expect(linkedIn((await page.getAttribute("#link", "href"))!)?.token).toBe("2a/re-election/3");
      },
    );

    extraTest("two tabs don't overwrite each other's work", async () => {
      const other = await page.context().newPage();
      await other.goto(served.address);
      await other.click("role=tab[name='server.ts']");
      await page.locator(".cm-content").fill("// of the first");
      await other.click("role=tab[name='raft.ts']");
      await other.waitForSelector(".cm-content >> text=of the first");
      await other.keyboard.press("ArrowRight");
      await other.locator(".cm-content").fill("// of the second");
      await page.click("role=tab[name='server.ts']");
      await page.waitForSelector(".cm-content >> text=of the second");
      await page.click("role=tab[name='raft.ts']");
      expect(await page.innerText(".cm-content")).toBe("// of the first");
      await other.close();
    });

    /** Opens a page where the user drives a program by hand, with animations off. */
    async function driving(lab: string, group: string, files: Record<string, string>): Promise<Page> {
      const own = await (await browser.newContext({ reducedMotion: "reduce" })).newPage();
      own.setDefaultTimeout(120_000);
      await own.addInitScript(
        `if (window === top) localStorage.setItem("raftlab.${group}", ${JSON.stringify(JSON.stringify(files))})`,
      );
      await own.goto(served.address);
      await own.waitForSelector("body[data-ready]");
      expect(await own.getByRole("button", { name: "Play", exact: true }).count()).toBe(1);
      await own.selectOption("#lab", lab);
      await new KeyboardDriver(own).press("Drive your own code");
      return own;
    }

    async function replayToken(
      token: string,
      impl: string,
      kit = kitRoot(),
    ): Promise<{ code: number | null; hash: string | undefined }> {
      const args = [join(kit, builtPath("cli.js")), "replay", token, "--impl", impl, "--verbose"];
      const { code, stdout, stderr } = await runNode(args);
      return { code, hash: /^trace +(\w+)$/m.exec(stdout + stderr)?.[1] };
    }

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
      expect(await page.innerText("#verdict")).toMatch(
        /your servers break the law "All servers apply the same command/,
      );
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
      expect(linkedIn((await page.getAttribute("#hand-link", "href"))!)?.token).toBe(token);

      await page.fill("#title", `Figure 8, ${process.pid}`);
      const [download] = await Promise.all([page.waitForEvent("download"), driver.press("Save as test")]);
      expect(await graveFaults(page)).toEqual([]);
      const [path, , savedToken, savedHash] = await page.locator("#saved code").allInnerTexts();
      // The format check and other suites read the kit's own my-tests/ while this test runs.
      const copy = new KitCopy();
      try {
        copy.takeBuild();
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
      await page.reload();
      await page.waitForSelector(`#token >> text=${before}`);
      await page.selectOption("#lab", "2a");
    });

    extraTest(
      "in VR, a message can be held and released, a past move replaces later ones, and a link resumes",
      async () => {
        const replica = readFileSync(join(kitRoot(), "solutions-private/vr/reference/replica.ts"), "utf8");
        const own = await driving("vr-2", "submission.vr", { "replica.ts": replica });
        const driver = new KeyboardDriver(own);
        await driver.make("+1 s", "S0 Give a command");
        await driver.choose(/from S0 to S1$/, "Hold the message");
        await driver.press("+100 ms");
        await driver.choose(/from S0 to S1, held$/, "Release the message");
        expect(await own.innerText("#token")).toMatch(/^vr-2\/by-hand-5\/1\+uw[\d.]+_c0_h0\.1\.\d_w[\d.]+_f0_w2000$/);
        await driver.press("give S0 a command");
        await driver.choose(/^link between S0 and S2/, "Cut the link");
        const token = await own.innerText("#token");
        const hash = await own.innerText("#hash");
        expect(token).toMatch(/_h0\.1\.\d_k0\.2_w2000$/);
        await own.goto(new URL((await own.getAttribute("#hand-link", "href"))!, served.address).href);
        await own.waitForSelector("#linked:visible");
        await own.waitForSelector(`#hash >> text=${hash}`);
        await own.context().close();
      },
    );

    extraTest("in a lab with a service, a clerk writes and reads", async () => {
      const { files } = collectSubmission(join(kitRoot(), REFERENCE));
      const own = await driving("3a", "submission", Object.fromEntries(files.map(({ name, text }) => [name, text])));
      const driver = new KeyboardDriver(own);
      await own.selectOption("#op", "put");
      await own.fill("#arguments [name=value]", "<b>two words</b>");
      await driver.make("Send request", "+1 s");
      await own.selectOption("#op", "get");
      await driver.make("Send request", "+1 s");
      expect(await own.locator("#picture title", { hasText: /^C0: get/ }).textContent()).toContain("<b>two words</b>");
      expect(await replayToken(await own.innerText("#token"), REFERENCE)).toEqual({
        code: 0,
        hash: await own.innerText("#hash"),
      });
      await own.context().close();
    });

    extraTest("every lab part's starter compiles, and reports its first stub", async () => {
      await page.evaluate("localStorage.clear()");
      await page.goto(served.address);
      await isReady();
      for (const lab of labNames()) {
        await page.selectOption("#lab", lab);
        const driver = new KeyboardDriver(page);
        await driver.press("Drive your own code");
        // Lab 1's starter has no `todo` in a constructor, so an operation is needed to reach one.
        if (lab === "1a" || lab === "1b") await driver.make("Send request", "+1 s");
        expect([lab, await page.innerText("#verdict")]).toEqual([
          lab,
          expect.stringMatching(/^(You still have to|To drive your own servers, first) write/),
        ]);
      }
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

    test("the handbook's search finds sections, and it links back to the playground", async () => {
      await page.goto(`${served.address}labs/2a/README.html`);
      await page.fill("#search", "restart persister");
      expect(await graveFaults(page)).toEqual([]);
      await page.click("#found a");
      expect(new URL(page.url()).pathname).toMatch(/^\/(labs|docs)\/.+\.html$/);
      await page.click("header a");
      await isReady();
      expect(await page.innerText("#files")).toContain("log.ts");
      expect(await page.getByRole("button", { name: "Play", exact: true }).count()).toBe(1);
    });
  });
