/** Variants of `test` that are skipped on other operating systems. */
import { testIf } from "../../dev/skip.fixture";
export const onLinux = testIf(process.platform === "linux", "not on Linux");
export const onUnix = testIf(process.platform !== "win32", "on Windows");
