import { prlimitOptions } from "./kernel-limits";

const INHERITED = `Limit                     Soft Limit           Hard Limit           Units
Max cpu time              60                   unlimited            seconds
Max file size             1000                 1000                 bytes
Max core file size        0                    5                    bytes
Max processes             50                   100                  processes
Max open files            20000                20000                files
`;

test("no limit exceeds the inherited hard limit", () => {
  expect(prlimitOptions({ cpu: 3_600, fsize: 2_000, nproc: 160, nofile: 128, core: 0 }, INHERITED)).toEqual([
    "--core=0",
    "--cpu=3600",
    "--fsize=1000",
    "--nofile=128",
    "--nproc=100",
  ]);
});
