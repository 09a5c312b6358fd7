/** Tests the bundle's Node and its run_autograder. cli/bundle.long.test.ts installs a bundle and grades with it. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { kitRoot } from "../../base/kit-root";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { stageFiles } from "../../grade/candidate/stage";
import { buildGradescopeBundle } from "./bundle";
import { recordedVersion } from "../../go/recorded-version";
import { GO_PROGRAMS, readGoRelease } from "../../go/release";
import { BUNDLED_NODE } from "./node";
import { serveNode } from "./node.fixture";

test("a bundle pins the Node in .nvmrc for both architectures, regardless of which Node builds it", () => {
  expect(BUNDLED_NODE.split(".")[0]).toBe(readFileSync(join(__dirname, "..", "..", "..", ".nvmrc"), "utf8").trim());
  const sums = Buffer.from(unzipSync(buildGradescopeBundle(kitRoot(), { args: [] }))["node-sums"]).toString();
  expect(sums.match(/(?<=^[0-9a-f]{64} {2}).+/gm)).toEqual(
    ["arm64", "x64"].map((cpu) => `node-v${BUNDLED_NODE}-linux-${cpu}.tar.gz`),
  );
});

test.each([
  { download: "intact", code: 0, message: "npm ci" },
  { download: "changed", code: 1, message: "doesn't have the hash that this bundle pins" },
  { download: "missing", code: 1, message: "couldn't be downloaded" },
])("if Node's archive is $download, setup.sh exits with $code", ({ download, code, message }) =>
  inScratchFolder((root) => {
    mkdirSync(join(root, "node", "bin"), { recursive: true });
    writeFileSync(join(root, "node", "bin", "node"), "#!/bin/sh\necho v1.2.3", { mode: 0o755 });
    writeFileSync(join(root, "node", "bin", "npm"), "#!/bin/sh\necho npm $1 >&2", { mode: 0o755 });
    stageFiles([{ name: "source/options", text: "" }], root);
    const env = { PATH: `${serveNode(root, "1.2.3")}:${process.env.PATH}`, AUTOGRADER_ROOT: root };
    if (download === "changed") writeFileSync(join(root, "node.tar.gz"), "other");
    if (download === "missing") rmSync(join(root, "node.tar.gz"));
    const { status, stderr } = spawnSync("bash", [join(__dirname, "setup.sh")], { env, encoding: "utf8" });
    expect({ status, stderr }).toEqual({ status: code, stderr: expect.stringContaining(message) });
    expect(existsSync(join(root, "source", "node"))).toBe(code === 0);
    expect(readFileSync(join(root, "url"), "utf8")).toContain(`/v1.2.3/node-v1.2.3-linux-${process.arch}.tar.gz`);
  }),
);

test("a bundle includes only the Go files that a build needs, and rejects an incomplete Go folder", () =>
  inScratchFolder((root) => {
    const needed = ["LICENSE", "VERSION", "go.env", ...GO_PROGRAMS, "pkg/include/textflag.h", "src/fmt/print.go"];
    const others = ["src/fmt/print_test.go", "src/fmt/testdata/a.go", "src/cmd/go/main.go", "test/a.go"];
    stageFiles(
      [...needed, ...others].map((name) => ({ name, text: "" })),
      root,
    );
    expect(readGoRelease(root).files.map(([name]) => name)).toEqual(needed);
    rmSync(join(root, "pkg", "tool"), { recursive: true });
    expect(() => readGoRelease(root)).toThrow("--go needs an unpacked Go release for Linux on x86-64.");
  }));

test("a bundle has the licenses of the kit, of each package that is built into it, and of the course's Go", () =>
  inScratchFolder((go) => {
    const needed = ["LICENSE", "VERSION", "go.env", ...GO_PROGRAMS, "pkg/include/a.h", "src/a.go"];
    stageFiles(
      needed.map((name) => ({ name, text: `Go's ${name}` })),
      go,
    );
    const bundleWith = (version: string): Uint8Array => {
      writeFileSync(join(go, "VERSION"), `go${version}\ntime 2026-05-04T20:36:18Z\n`);
      return buildGradescopeBundle(kitRoot(), { args: [], compilers: { go } });
    };
    expect(() => bundleWith("1.24.0")).toThrow("The folder of --go has Go 1.24.0, but the course uses");
    const files = unzipSync(bundleWith(recordedVersion()!));
    expect(Object.keys(files)).toEqual(expect.arrayContaining(needed.map((name) => `go/${name}`)));
    const readBundled = (name: string): string => Buffer.from(files[name]).toString();
    const code = Object.keys(files)
      .filter((name) => name.endsWith(".js"))
      .map(readBundled)
      .join();
    const built = new Set(
      [...code.matchAll(/^ *\/\/ \S*node_modules\/((?:@[^/]+\/)?[^/]+)\//gm)].map(([, name]) => name),
    );
    const licenses = readBundled("THIRD-PARTY-LICENSES.txt");
    expect([...built]).toContain("zod");
    expect([...built].filter((name) => !licenses.includes(`\n${name} `))).toEqual([]);
    expect(licenses).toContain(readFileSync(join(kitRoot(), "node_modules/zod/LICENSE"), "utf8").trim());
    expect(licenses).toContain("Go's LICENSE");
    expect(readBundled("LICENSE")).toContain("MIT");
  }));

test.each([
  { grader: 0, code: 0, hasResults: true },
  { grader: 2, code: 0, hasResults: true },
  { grader: 2, writes: "/dev/null", code: 2, hasResults: false },
  { grader: 3, code: 3, hasResults: false },
  { grader: 137, code: 137, hasResults: false },
])(
  "after the grader's exit code $grader, run_autograder has results: $hasResults",
  ({ grader, writes = "results/results.json", ...expected }) => {
    const root = mkdtempSync(join(tmpdir(), "autograder-"));
    const results = join(root, "results", "results.json");
    mkdirSync(join(root, "source", ".raftlab"), { recursive: true });
    writeFileSync(join(root, "source", "node-path"), "bash\n");
    writeFileSync(join(root, "source", "options"), "--labs\n2a\n");
    writeFileSync(join(root, "source", ".raftlab", "cli.js"), `echo '{"score":0}' > ${writes}; exit ${grader}`);
    const script = join(__dirname, "run_autograder");
    const { status } = spawnSync("bash", [script], { env: { ...process.env, AUTOGRADER_ROOT: root } });
    const hasResults = existsSync(results);
    rmSync(root, { recursive: true });
    expect({ code: status, hasResults }).toEqual(expected);
  },
);

test("run_autograder gives the grader Gradescope's metadata", () =>
  inScratchFolder((root) => {
    const source = { "node-path": "echo\n", options: "--labs\n2a\n" };
    const files = Object.entries(source).map(([name, text]) => ({ name: `source/${name}`, text }));
    stageFiles([...files, { name: "submission_metadata.json", text: "{}" }], root);
    const env = { ...process.env, AUTOGRADER_ROOT: root };
    const { stdout } = spawnSync("bash", [join(__dirname, "run_autograder")], { env, encoding: "utf8" });
    expect(stdout).toContain(`--labs 2a --submitted ${root}/submission_metadata.json --write`);
  }));

test.each([
  { sandbox: "strict", bwrap: 1, stops: true },
  { sandbox: "strict", bwrap: 0, stops: false },
  { sandbox: "auto", bwrap: 1, stops: false },
])("with --sandbox $sandbox and bubblewrap's exit code $bwrap, setup.sh stops: $stops", ({ sandbox, bwrap, stops }) =>
  inScratchFolder((root) => {
    mkdirSync(join(root, "source"));
    writeFileSync(join(root, "source", "options"), `--sandbox\n${sandbox}\n`);
    writeFileSync(join(root, "bwrap"), `#!/bin/sh\nexit ${bwrap}`, { mode: 0o755 });
    // This cat ends the script with its own exit code, right after the sandbox check.
    for (const name of ["cat", "curl"]) writeFileSync(join(root, name), "#!/bin/sh\nexit 42", { mode: 0o755 });
    const env = { PATH: `${root}:${process.env.PATH}`, AUTOGRADER_ROOT: root };
    const { status, stderr } = spawnSync("bash", [join(__dirname, "setup.sh")], { env, encoding: "utf8" });
    expect([status, stderr.includes("can't run a strict sandbox")]).toEqual([stops ? 1 : 42, stops]);
  }),
);
