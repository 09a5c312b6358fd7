/** Tests more of the playground than site.slow.test.ts has time for. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { raftlab } from "../cli/command.fixture";
import { collectSubmission } from "../grade/candidate/submission";
import { KeyboardDriver } from "../playground/hand/driver.fixture";
import { parseFragment } from "../playground/link";
import { kitRoot } from "../base/kit-root";
import { LoadedProgram } from "../engine/runtime/realm";
import { graveFaults } from "../report/accessibility.fixture";
import { compile } from "../run/gate/compile";
import { findScenario, labNames, labPart } from "../course/registry";
import { runOnce } from "../run/run-once";
import { toyRaft } from "../run/toy.fixture";
import { assembleVersionedReference } from "../dev/versioned-reference.fixture";
import {
  browser,
  clearStorage,
  describePlayground,
  edit,
  failureText,
  folders,
  isReady,
  open,
  page,
  readStorage,
  REFERENCE,
  replayToken,
  requests,
  run,
  served,
  TALKATIVE,
} from "./site.fixture";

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

describePlayground(() => {
  beforeAll(isReady);

  test("the editor offers TypeScript completions, and reports errors", async () => {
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

  for (const [lab, name] of [
    ["1b", "lost-release"],
    ["4c", "restart"],
    ["5a", "join"],
    ["6a", "add-servers"],
  ])
    test(`${lab}/${name} has the same trace as on the command line`, async () => {
      const impl = lab === "6a" ? join(kitRoot(), "solutions-private/members/reference") : assembleVersionedReference();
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

  test("an example fails, clicking an event opens its line, and the user's code is kept", async () => {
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

  test("an infinite loop is reported, and a run can be stopped", async () => {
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

  test("a shared link opens and runs its code, and the user's own code is kept", async () => {
    await edit("// my own");
    const folder = folders.add(TALKATIVE);
    const { stdout } = await raftlab(["link", "2a/initial-election/2", "--impl", folder, "--site", served.address]);
    const stored = await readStorage();
    await page.goto(stdout.trim().slice(0, -200));
    await page.waitForSelector("#state >> text=This link is incomplete");
    await page.goto(stdout.trim());
    await isReady();
    await page.waitForSelector("#run:enabled");
    expect(await page.innerText("#link")).toContain("2a/initial-election/2");
    await page.selectOption("#lab", "2b");
    expect(await readStorage()).toEqual(stored);
    await page.click("#linked a");
    await isReady();
    expect(await page.innerText(".cm-content")).toBe("// my own");
  });

  test("invalid seeds run nothing, a token replays its run, and a type error appears above the report", async () => {
    await edit(`${TALKATIVE}\nexport const wrong: boolean = 0;`);
    await run("", "9..2");
    expect(await page.isVisible("#results")).toBe(false);
    await run("", "2a/re-election/3");
    await page.waitForSelector("#errors >> text=not assignable to type 'boolean'");
    expect(await page.innerText("#summary")).toBe("0 of 1 test passed, but the code has type errors.");
    expect(await page.inputValue("#seeds")).toBe("3..3");
    expect(parseFragment((await page.getAttribute("#link", "href"))!)?.token).toBe("2a/re-election/3");
  });

  test("two tabs don't overwrite each other's work", async () => {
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

  test("in VR, a message can be held and released, a past move replaces later ones, and a link resumes", async () => {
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
  });

  test("in a lab with a service, a clerk writes and reads", async () => {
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

  test("every lab part's starter compiles, and reports its first stub", async () => {
    await clearStorage();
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
});
