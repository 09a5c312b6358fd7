/** Tests of what only some systems have: elsewhere they are skipped. */
export const onLinux = process.platform === "linux" ? test : test.skip;
export const onUnix = process.platform === "win32" ? test.skip : test;
