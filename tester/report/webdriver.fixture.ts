/**
 * Drives the installed Firefox and WebKitGTK, for tests. Playwright needs its own patched builds of both. Their usual
 * builds speak WebDriver, which is JSON over HTTP, so `fetch` is the only client.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { serveOnLoopback } from "../base/loopback-server";
import { which } from "../run/sandbox/which";

export interface BrowserKind {
  name: string;
  isInstalled: boolean;
  /** The command that starts its WebDriver server. */
  driver: readonly string[];
  capabilities: object;
}

/** A browser's own requests, such as for updates, go to this proxy. Nothing listens there. */
const CLOSED_PORT = 9;
const CLOSED_PROXY = `http://127.0.0.1:${CLOSED_PORT}`;

const FIREFOX_PREFERENCES = {
  "network.proxy.type": 1,
  "network.proxy.http": "127.0.0.1",
  "network.proxy.http_port": CLOSED_PORT,
  "network.proxy.ssl": "127.0.0.1",
  "network.proxy.ssl_port": CLOSED_PORT,
  "network.proxy.failover_direct": false,
  "network.proxy.allow_bypass": false,
  // These look up names, even with a proxy.
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "network.dns.disablePrefetch": true,
  "network.dns.native_https_query": false,
  "network.http.speculative-parallel-limit": 0,
  "network.trr.mode": 5,
  "dom.push.connection.enabled": false,
  "services.settings.server": "data:,#remote-settings-dummy/v1",
  // These only cost time.
  "browser.newtabpage.enabled": false,
  "dom.ipc.processPrelaunch.enabled": false,
  "ui.prefersReducedMotion": 1,
};

const isOnPath = (name: string): boolean => which(name, process.env) !== undefined;

export const OTHER_BROWSERS: readonly BrowserKind[] = [
  {
    name: "Firefox",
    isInstalled: isOnPath("geckodriver") && ["firefox-esr", "firefox"].some(isOnPath),
    driver: ["geckodriver"],
    capabilities: {
      "moz:firefoxOptions": {
        binary: which("firefox-esr", process.env),
        args: ["-headless"],
        prefs: FIREFOX_PREFERENCES,
      },
    },
  },
  {
    name: "WebKit",
    isInstalled: ["WebKitWebDriver", "xvfb-run"].every(isOnPath),
    driver: ["xvfb-run", "--auto-servernum", "--server-args=-screen 0 1500x1100x24", "WebKitWebDriver"],
    // With WebDriver's own `proxy` capability, a session never starts.
    capabilities: {
      "webkitgtk:browserOptions": {
        args: ["--automation", `--proxy=${CLOSED_PROXY}`, "--ignore-host=localhost", "--ignore-host=127.0.0.1"],
      },
    },
  },
];

const POLL_MS = 200;

/** Only the test's own timeout ends a wait. */
const TIMEOUTS = { script: 2 ** 31 - 1, pageLoad: 2 ** 31 - 1 };

async function findFreePort(): Promise<number> {
  const { server, address } = await serveOnLoopback(() => undefined, 0);
  await once(server.close(), "close");
  return Number(new URL(address).port);
}

function environmentIn(home: string): NodeJS.ProcessEnv {
  return {
    PATH: process.env.PATH,
    HOME: home,
    TMPDIR: home,
    http_proxy: CLOSED_PROXY,
    https_proxy: CLOSED_PROXY,
    no_proxy: "localhost,127.0.0.1",
    MOZ_REMOTE_SETTINGS_DEVTOOLS: "1",
    MOZ_CRASHREPORTER_DISABLE: "1",
    // Without a GPU, WebKit would emulate one.
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
  };
}

/** One window of a browser, with a new profile. */
export class DrivenBrowser {
  private address = "";
  private stopDriver: (() => Promise<void>) | undefined;

  constructor(private readonly kind: BrowserKind) {}

  async start(): Promise<void> {
    await this.startDriver();
    const capabilities = { alwaysMatch: { ...this.kind.capabilities, timeouts: TIMEOUTS } };
    const { sessionId } = await this.send<{ sessionId: string }>("/session", { capabilities });
    this.address += `/session/${sessionId}`;
    await this.resize(1_400, 1_000);
  }

  async close(): Promise<void> {
    await this.stopDriver?.();
  }

  async resize(width: number, height: number): Promise<void> {
    await this.send("/window/rect", { width, height });
  }

  async goTo(url: string): Promise<void> {
    await this.send("/url", { url });
  }

  /** Returns the value of an expression in the page. It may be a promise. */
  read<Value>(expression: string): Promise<Value> {
    return this.send("/execute/sync", { script: `return (${expression})`, args: [] });
  }

  /** Waits until an expression in the page is truthy, and returns its value. */
  async until<Value>(expression: string): Promise<Value> {
    for (;;) {
      const value = await this.read<Value>(expression);
      if (value) return value;
      await sleep(POLL_MS);
    }
  }

  /** Chooses a file in a file input. */
  async upload(selector: string, path: string): Promise<void> {
    const found = await this.send<Record<string, string>>("/element", { using: "css selector", value: selector });
    await this.send(`/element/${Object.values(found)[0]}/value`, { text: path });
  }

  /** Sends a WebDriver command. Without a body, it is a GET. */
  async send<Value>(path: string, body?: object): Promise<Value> {
    const headers = { "content-type": "application/json" };
    const reply = await fetch(this.address + path, body && { method: "POST", headers, body: JSON.stringify(body) });
    const { value } = (await reply.json()) as { value: Value & { error: string; message: string } };
    if (!reply.ok) throw new Error(`${this.kind.name}: ${value.error}: ${value.message}`);
    return value;
  }

  private async startDriver(): Promise<void> {
    const port = await findFreePort();
    const home = mkdtempSync(join(tmpdir(), "browser-"));
    const [command, ...args] = this.kind.driver;
    // The driver leads a process group, so one signal also ends the browser and the display.
    const driver = spawn(command, [...args, `--port=${port}`], {
      env: environmentIn(home),
      detached: true,
      stdio: "ignore",
    });
    const exited = once(driver, "exit");
    const hasExited = (): boolean => driver.exitCode !== null || driver.signalCode !== null;
    this.stopDriver = async () => {
      if (!hasExited()) process.kill(-driver.pid!);
      await exited;
      rmSync(home, { recursive: true, force: true, maxRetries: 20 });
    };
    this.address = `http://127.0.0.1:${port}`;
    while (!(await this.send("/status").catch(() => false))) {
      if (hasExited()) throw new Error(`${this.kind.driver.join(" ")} has exited`);
      await sleep(POLL_MS);
    }
  }
}
