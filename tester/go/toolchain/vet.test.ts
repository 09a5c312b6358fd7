import { vetFlagsFor } from "./vet";

test("the check of the library's version begins with Go 1.27, as it does in go test", () => {
  expect([26, 27, 28].map((minor) => vetFlagsFor(minor).includes("-stdversion"))).toEqual([false, true, true]);
});
