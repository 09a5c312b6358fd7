import { KitError } from "../../base/fault";
import type { Program } from "../../engine/runtime/program";
import { compileIn } from "../gate/compile-in-child";
import { buildInstrumented } from "./instrumented";

jest.mock("../gate/compile-in-child", () => ({ compileIn: jest.fn() }));
jest.mock("../../submission/languages", () => ({ languageOf: () => ({}) }));

test("Ctrl-C ends a build without an error, and no other build starts", async () => {
  const controller = new AbortController();
  const job = { impl: "", signal: controller.signal, newRunner: jest.fn() };
  jest.mocked(compileIn).mockImplementation(async () => {
    controller.abort();
    throw new KitError("Go's build was canceled.");
  });
  expect(await buildInstrumented({} as Program, "raft", job)).toBeUndefined();
  expect(await buildInstrumented({} as Program, "raft", job)).toBeUndefined();
  expect(compileIn).toHaveBeenCalledTimes(1);
});
