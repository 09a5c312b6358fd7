/** The playground's worker in a real browser. It needs no driver: a page asks its server for work. */
import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import type { FromRunner } from "../../../tester/playground/messages";
import { CHROMIUM, CHROMIUM_ARGS } from "../../../tester/report/chromium";
import { builtFile } from "../../../tester/run/kit-identity";
import type { Host } from "./host";

/** How each browser is started without a window, on a profile of its own. */
const BROWSERS: Readonly<Record<string, (profile: string) => string[]>> = {
  Chromium: (profile) => [CHROMIUM, ...CHROMIUM_ARGS, `--user-data-dir=${profile}`],
  Firefox: (profile) => ["/usr/bin/firefox-esr", "--headless", "--no-remote", "--profile", profile],
};

const PAGE = `<!doctype html><script type="module">
  const worker = new Worker("worker.js", { name: "runner" });
  const quickjs = await WebAssembly.compile(await (await fetch("quickjs.wasm")).arrayBuffer());
  for (let answers = []; ; ) {
    const { requests, ...load } = await (await fetch("next", { method: "POST", body: JSON.stringify(answers) })).json();
    worker.postMessage({ kind: "load", quickjs, ...load });
    answers = [];
    for (const request of requests) {
      worker.postMessage({ kind: "run", request });
      answers.push((await new Promise((resolve) => (worker.onmessage = resolve))).data);
    }
  }
</script>`;

/** Those that are installed. `make site` must have built the worker. */
export function browserHosts(): Promise<Host[]> {
  return Promise.all(
    Object.keys(BROWSERS)
      .filter((name) => existsSync(BROWSERS[name]("")[0]))
      .map(browserHost),
  );
}

async function browserHost(name: string): Promise<Host> {
  const files: Readonly<Record<string, [type: string, contents: string | Buffer]>> = {
    "/worker.js": ["text/javascript", builtFile("playground-worker.js")],
    "/quickjs.wasm": ["application/wasm", readFileSync(require.resolve("quickjs-wasi/quickjs.wasm"))],
  };
  const page = new EventEmitter();
  const server = createServer((request, response) => {
    if (request.method === "POST") return void json(request).then((answers) => page.emit("asks", response, answers));
    const [type, contents] = files[request.url!] ?? ["text/html", PAGE];
    response.writeHead(200, { "content-type": type }).end(contents);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const folder = mkdtempSync(join(tmpdir(), "browser-"));
  const [command, ...args] = BROWSERS[name](folder);
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const child = spawn(command, [...args, address], { stdio: "ignore", env: { ...process.env, HOME: folder } });
  const exited = once(child, "exit");
  const asks = (): Promise<[ServerResponse, FromRunner[]]> =>
    Promise.race([
      once(page, "asks") as ReturnType<typeof asks>,
      exited.then(() => Promise.reject(new Error(`${name} has ended`))),
    ]);
  let [waiting] = await asks();
  return {
    name,
    async run(job) {
      waiting.end(JSON.stringify({ ...job, inside: builtFile("inside.js").toString("utf8") }));
      const [next, answers] = await asks();
      waiting = next;
      return answers.map((answer) => {
        if (answer.kind === "fault") throw new Error(`${name}: ${answer.text}`);
        return answer.reply;
      });
    },
    async close() {
      child.kill();
      await exited;
      server.close().closeAllConnections();
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
