/** Caches esbuild's transforms for tests that hash one kit many times. Import this file before the hasher. */
import type * as esbuild from "esbuild";

jest.mock("esbuild", () => {
  const actual = jest.requireActual<typeof esbuild>("esbuild");
  const kept = new Map<string, Promise<esbuild.TransformResult>>();
  const transform = (text: string, options: esbuild.TransformOptions): Promise<esbuild.TransformResult> => {
    const key = JSON.stringify(options) + text;
    if (!kept.has(key)) kept.set(key, actual.transform(text, options));
    return kept.get(key)!;
  };
  return { ...actual, transform };
});
