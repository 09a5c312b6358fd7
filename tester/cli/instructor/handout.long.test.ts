/** Tests `raftlab handout` on a folder that has a handout already, and from a copy of the kit. */
import { BUILT, builtPath } from "../../base/outputs";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { raftlab, runNode } from "../command.fixture";

const scratch = mkdtempSync(join(tmpdir(), "handout-"));
afterAll(() => rmSync(scratch, { recursive: true }));

const out = join(scratch, "out");
let stdout: string;
beforeAll(async () => ({ stdout } = await raftlab(["handout", out, "--no-packed"])));

test("existing files aren't overwritten without --force", async () => {
  expect(await raftlab(["handout", out])).toEqual({
    stdout: "",
    stderr: `raftlab: ${out} is not empty. Choose another folder, or use --force to replace what an earlier run wrote there. Other files will be kept.\n`,
    code: 1,
  });
  expect(await raftlab(["handout", out, "--force"])).toEqual({ stdout, stderr: "", code: 0 });
});

test("--force keeps a starter that somebody filled in, and stops", async () => {
  const file = join(out, "starter/raft.ts");
  const starter = readFileSync(file);
  writeFileSync(file, "// a week of work\n");
  const forced = await raftlab(["handout", out, "--force"]);
  const after = readFileSync(file, "utf8");
  writeFileSync(file, starter);
  expect(after).toBe("// a week of work\n");
  expect(forced).toMatchObject({ code: 1, stderr: expect.stringContaining("may hold a solution") });
});

test("the handout doesn't depend on the kit's path, and isn't built if starter/ has a solution", async () => {
  const kit = join(scratch, "kit");
  const isTaken = (path: string) => !/node_modules|\.git$|\.raftlab$|solutions-private/.test(path);
  cpSync(kitRoot(), kit, { recursive: true, filter: isTaken });
  symlinkSync(join(kitRoot(), "node_modules"), join(kit, "node_modules"), "junction");
  mkdirSync(join(kit, BUILT));
  for (const file of ["cli.js", "instructors.js", "settings.js"] as const)
    cpSync(join(kitRoot(), builtPath(file)), join(kit, builtPath(file)));
  const make = (folder: string) =>
    runNode([join(kit, builtPath("cli.js")), "handout", join(scratch, folder), "--no-packed"]);
  expect((await make("again")).stdout.split("\n").at(-2)).toBe(stdout.split("\n").at(-2));

  const raft = join(kit, "starter/raft.ts");
  writeFileSync(raft, readFileSync(raft, "utf8").replaceAll('todo("2b"', 'solved("2b"'));
  expect(await make("third")).toMatchObject({
    stderr: expect.stringMatching(/^raftlab: Nothing was written\. starter\/raft\.ts has no todo\(\) left for lab 2b,/),
    code: 1,
  });
});
