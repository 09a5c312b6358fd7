/** The browsers in which the benchmark opens the playground. Each window has a new profile. */
import { hasChromium, launchChromium } from "../../../tester/report/chromium";
import { DrivenBrowser, OTHER_BROWSERS, type BrowserKind } from "../../../tester/report/webdriver.fixture";

type BrowserWindow = Pick<DrivenBrowser, "goTo" | "read" | "close">;

export interface Browser {
  name: string;
  isInstalled: boolean;
  open(): Promise<BrowserWindow>;
}

async function openChromium(): Promise<BrowserWindow> {
  const browser = await launchChromium();
  const page = await browser.newPage({ viewport: { width: 1_400, height: 1_000 } });
  return {
    goTo: async (url) => void (await page.goto(url)),
    read: (expression) => page.evaluate(expression),
    close: () => browser.close(),
  };
}

async function openOther(kind: BrowserKind): Promise<BrowserWindow> {
  const browser = new DrivenBrowser(kind);
  // The driver has its own process group, so Ctrl-C doesn't reach it.
  const close = (): Promise<void> => {
    process.off("exit", closeAtExit);
    return browser.close();
  };
  const closeAtExit = (): void => void close();
  process.once("exit", closeAtExit);
  await browser.start();
  return { goTo: (url) => browser.goTo(url), read: (expression) => browser.read(expression), close };
}

export const BROWSERS: readonly Browser[] = [
  { name: "Chromium", isInstalled: hasChromium, open: openChromium },
  ...OTHER_BROWSERS.map((kind) => ({ name: kind.name, isInstalled: kind.isInstalled, open: () => openOther(kind) })),
];
