import { spawnSync } from "node:child_process";
import { kitRoot } from "../base/kit-root";

const ENV = { PATH: process.env.PATH, GO_ENV: "development" };

/** Runs make without installing or building anything. */
function make(...words: string[]): { stdout: string; stderr: string } {
  const { stdout, stderr } = spawnSync("make", ["-o", "packages", "-o", "build", ...words], {
    cwd: kitRoot(),
    env: ENV,
    encoding: "utf8",
  });
  return { stdout, stderr };
}

test("the Makefile takes GO_ENV only from its command line", () => {
  const replay = (...more: string[]): string => make("-n", "replay", "TOKEN=2a/x/7", ...more).stdout;
  expect(replay()).toContain('replay "2a/x/7"');
  expect(replay()).not.toContain("--env");
  expect(replay("GO_ENV=A=1 B=2")).toContain("--env A=1 --env B=2");
});

test("make lists no target for maintainers, and leads them to make help-kit", () => {
  const targetsIn = (help: string): string[] => help.match(/(?<=^ {2}make )\S+/gm)!;
  const { stdout } = make();
  const ofMaintainers = targetsIn(make("help-kit").stdout);
  expect(targetsIn(stdout)).toEqual(expect.arrayContaining(["watch", "demo", "handout"]));
  expect(stdout).toMatch(/\nmake help-kit lists .*\n$/);
  expect(ofMaintainers).toEqual(expect.arrayContaining(["check", "test-long", "golden", "tools"]));
  expect(targetsIn(make("help", "help-more").stdout).filter((name) => ofMaintainers.includes(name))).toEqual([]);
});
