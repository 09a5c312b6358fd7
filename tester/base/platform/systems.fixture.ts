/** Variants of `test` that are skipped on other operating systems. */
export const onLinux = process.platform === "linux" ? test : test.skip;
export const onUnix = process.platform === "win32" ? test.skip : test;
