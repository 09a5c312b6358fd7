/** Downloads and decompresses the files that the playground needs. All requests start before the page is ready. */
import type { Kit } from "../kit";
import type { Declarations } from "../language/declarations";
import type { Assets } from "../messages";
import { LanguageWorker } from "./language-worker";

async function fetchAndUnpack(
  name: string,
  priority: RequestPriority = "auto",
  type = "text/plain",
): Promise<Response> {
  const response = await fetch(`${name}.packed`, { priority });
  if (!response.ok || response.body === null) throw new Error(`can't load ${name} (HTTP ${response.status})`);
  return new Response(response.body.pipeThrough(new DecompressionStream("gzip")), {
    headers: { "content-type": type },
  });
}

export function loadWasm(name: string): Promise<WebAssembly.Module> {
  return WebAssembly.compileStreaming(fetchAndUnpack(name, "auto", "application/wasm"));
}

export async function loadKit(): Promise<Kit> {
  return (await fetchAndUnpack("kit.json")).json() as Promise<Kit>;
}

export async function loadAssets({ files }: Kit, esbuild: Promise<WebAssembly.Module>): Promise<Assets> {
  const [worker, quickjs, compiler] = await Promise.all([
    fetchAndUnpack("playground-worker.js").then((file) => file.text()),
    loadWasm("quickjs.wasm"),
    esbuild,
  ]);
  return { worker, quickjs, esbuild: compiler, kit: files };
}

/** Downloads TypeScript at low priority, and starts its worker once `after` resolves. */
export async function loadLanguage(after: Promise<unknown>): Promise<LanguageWorker> {
  const names = ["playground-language.js", "declarations.json"];
  const [script, declarations] = await Promise.all(names.map((name) => fetchAndUnpack(name, "low")));
  await after;
  return new LanguageWorker(await script.text(), (await declarations.json()) as Declarations);
}
