import type { ServerResponse } from "node:http";
import type { Clerks } from "./clients";
import { keyValueHandler } from "./http-service";

afterEach(() => jest.useRealTimers());

test.each([
  [false, 504, []],
  [true, undefined, ["hello"]],
])("a read that takes a minute, with waits = %p", async (waits, status, ended) => {
  jest.useFakeTimers();
  const value = Promise.withResolvers<string>();
  const texts: string[] = [];
  const response = { writeHead: () => ({ flushHeaders() {} }), end: (text: string) => texts.push(text) };
  const handle = keyValueHandler({ operate: () => value.promise } as unknown as Clerks);
  const request = { method: "GET", path: ["kv", "x"], secret: undefined, body: "", waits };
  const answered = handle(request, response as unknown as ServerResponse);
  await jest.advanceTimersByTimeAsync(60_000);
  value.resolve("hello");
  expect([(await answered)?.status, texts]).toEqual([status, ended]);
});
