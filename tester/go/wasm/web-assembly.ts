/**
 * Types for the part of the WebAssembly API that realms use. Node's types lack it, and students' tests don't load the
 * DOM types.
 */
export type WasmModule = object;

export type WasmImports = Record<string, Record<string, unknown>>;

interface Api {
  Module: { new (bytes: Uint8Array): WasmModule; imports(module: WasmModule): { module: string; name: string }[] };
  Instance: new (module: WasmModule, imports: WasmImports) => { exports: unknown };
}

export const wasm = (globalThis as unknown as { WebAssembly: Api }).WebAssembly;
