/** Serves the site, and operates its playground in Chromium. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { serveFolder } from "./folder-server";
import { buildSite } from "./site";
import { runNode } from "../cli/command.fixture";
import { builtPath } from "../base/outputs";
import { kitRoot } from "../base/kit-root";
import { hasChromium, launchChromium, UNOPTIMIZED } from "../report/chromium";
import { labNames } from "../course/registry";
import { ToyFolders, toyRaft } from "../run/toy.fixture";
import { describeIf } from "../dev/skip.fixture";

export const examples = mkdtempSync(join(tmpdir(), "examples-"));
afterAll(() => rmSync(examples, { recursive: true }));

/** Not a real Raft, but it sends requests, sleeps, uses random numbers and newer features, and saves state. */
export const TALKATIVE =
  'import { randomInt } from "node:crypto"; ' +
  toyRaft(`const tick = async () => {
      console.log(new Date(), Math.random(), randomInt(1000));
      using late = setTimeout(() => console.log(process.env.NOTE, new Set([me]).union(new Set([9]))), 1).unref();
      AbortSignal.timeout(2).addEventListener("abort", (event) => console.log(event.target.reason.name));
      persister.save(String(await peers[0].call("Raft.requestVote", { me })));
      setTimeout(tick, 100 * Math.random());
    };
    void tick();`);

export const LATE_ERROR = toyRaft(`setTimeout(async () => {
      console.log("still fine");
      throw new Error("too late");
    }, 200);`);

export const REFERENCE = "solutions-private/reference";

export let browser: Browser;
export let page: Page;
export let served: Awaited<ReturnType<typeof serveFolder>>;
export const requests: string[] = [];
export const folders = new ToyFolders();

/** Builds and opens the playground for the tests that `define` declares. They share its page. */
export function describePlayground(define: () => void): void {
  describeIf(hasChromium, "no Chromium")("the playground", () => {
    beforeAll(async () => {
      cpSync(folders.add(LATE_ERROR), join(examples, "late-error"), { recursive: true });
      served = await serveFolder((await buildSite(kitRoot(), examples, labNames().join())).folder, 0);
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

    define();
  });
}

export const isReady = () => page.waitForSelector("body[data-ready]");

export const edit = (text: string) => open({ "raft.ts": text });

/** Runs in the page, and resolves to the result of a request to the playground's stored values. */
const askStorage = (request: string): string => `new Promise((resolve) => {
  indexedDB.open("raftlab").onsuccess = ({ target: { result: database } }) => {
    const transaction = database.transaction("values", "readwrite");
    const asked = transaction.objectStore("values").${request};
    transaction.oncomplete = () => resolve(asked.result, database.close());
  };
})`;

export const readStorage = () => page.evaluate<unknown[]>(askStorage("getAll()"));

export async function clearStorage(): Promise<void> {
  await page.evaluate(`localStorage.clear(), ${askStorage("clear()")}`);
}

export async function untilStored(name: string, text: string): Promise<void> {
  const read = askStorage(`get(${JSON.stringify(`submission:${name}`)})`);
  while ((await page.evaluate(read)) !== text) await page.waitForTimeout(20);
}

/** Opens the page with only these files changed. They are stored as by 0.12. */
export async function open(files: Record<string, string>): Promise<void> {
  await clearStorage();
  await page.evaluate(`localStorage.setItem("raftlab.submission", ${JSON.stringify(JSON.stringify(files))})`);
  await page.reload();
  await isReady();
}

/** Opens a raft.ts from disk. This reuses the running compilers, which a new page would have to restart. */
export async function upload(text: string): Promise<void> {
  page.once("dialog", (dialog) => void dialog.accept());
  await page.setInputFiles("#upload", { name: "raft.ts", mimeType: "text/plain", buffer: Buffer.from(text) });
  await untilStored("raft.ts", text);
}

export async function run(name: string, seeds: string): Promise<string> {
  await page.selectOption("#test", name);
  await page.fill("#seeds", seeds);
  await page.click("#run");
  await page.waitForSelector("#run:enabled");
  return page.innerText("#report");
}

export const failureText = () => page.frameLocator("#timeline iframe").locator("body[data-ready]").innerText();

export async function replayToken(
  token: string,
  impl: string,
  kit = kitRoot(),
): Promise<{ code: number | null; hash: string | undefined }> {
  const args = [join(kit, builtPath("cli.js")), "replay", token, "--impl", impl, "--verbose"];
  const { code, stdout, stderr } = await runNode(args);
  return { code, hash: /^trace +(\w+)$/m.exec(stdout + stderr)?.[1] };
}
