/**
 * Types for the part of the WebAssembly API that realms use. Node's types lack it, and students' tests don't load the DOM types.
 */
export type Module = object;

export type Imports = Record<string, Record<string, unknown>>;

interface Api {
  Module: { new (bytes: Uint8Array): Module; imports(module: Module): { module: string; name: string }[] };
  Instance: new (module: Module, imports: Imports) => { exports: unknown };
}

export const wasm = (globalThis as unknown as { WebAssembly: Api }).WebAssembly;
