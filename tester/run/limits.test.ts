import { limitsOf } from "./limits";

test("memory limits for Node are rounded to whole megabytes", () => {
  expect(limitsOf(733)).toEqual({ memoryMb: 733, heapMb: 366 });
});
