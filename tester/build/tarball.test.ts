import { gunzipSync } from "node:zlib";
import { packageTarball } from "./tarball";

test("an archive ends in two empty blocks, even if its files fill a record", () => {
  const tar = gunzipSync(packageTarball([["a", "a".repeat(10_240 - 512)]]));
  expect(tar.subarray(-1_024)).toEqual(Buffer.alloc(1_024));
});
