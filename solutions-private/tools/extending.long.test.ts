/** Pastes the examples of docs/extending/ into a copy of the kit, and runs the reference on them. */
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { folderWith } from "../../tester/build/course-sources/course.fixture";
import { KitCopy } from "../../tester/dev/docs/kit-copy";

const read = (path: string): string => readFileSync(join(kitRoot(), path), "utf8");
const reference = (file: string): string => read(`solutions-private/reference/${file}`);

const examples = ["a-test", "a-law", "a-lab", "a-protocol"].flatMap((page) =>
  [...read(`docs/extending/${page}.md`).matchAll(/^```ts\n\/\/ (\S+)\n([^]*?)^```/gm)].map(([, path, text]) => [
    path,
    text,
  ]),
);

/** Turns the reference's store into a counter. One key holds the total, and each clerk's name holds its last result. */
function counter(isNew: string): string {
  const server = reference("server.ts")
    .replace("class KVServer", "class Counter")
    .replace("request > (this.lastRequest.get(clerk) ?? 0)", isNew)
    .replace("before + value);", "String(Number(before) + Number(value))).set(clerk, this.store.get(key)!);")
    .replace('return "";', "return this.store.get(clerk)!;");
  const client = `${reference("client.ts").replace("./server", "./counter").replace("KVServer", "Counter")}
    export class CounterClient extends Clerk {
      add = async (amount: number) => Number(await this["operate"]("append", "", String(amount)));
      read = async () => Number(await this.get(""));
    }`;
  return folderWith({ "raft.ts": reference("raft.ts"), "counter.ts": server, "counter-client.ts": client });
}

const copy = new KitCopy();
beforeAll(() => {
  folderWith(Object.fromEntries(examples) as Record<string, string>, copy.root);
  execFileSync("npm", ["run", "--silent", "build"], { cwd: copy.root });
});
afterAll(() => copy.remove());

function tested(what: string, impl: string): { status: number | null; stdout: string } {
  const args = [join(".raftlab", "cli.js"), "test", what, "--impl", impl, "--seeds", "3"];
  const env = { ...process.env, NO_COLOR: "1", SHRINK: "0" };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: copy.root, encoding: "utf8", env });
  return { status, stdout: stdout + stderr };
}

test("the extension examples type-check", () => {
  const config = { extends: "./tsconfig.json", files: examples.map(([path]) => path), include: [] };
  folderWith({ "tsconfig.examples.json": JSON.stringify(config) }, copy.root);
  const tsc = [join("node_modules", "typescript-native", "bin", "tsc"), "-p", "tsconfig.examples.json"];
  expect(spawnSync(process.execPath, tsc, { cwd: copy.root, encoding: "utf8" })).toMatchObject({
    status: 0,
    stdout: "",
  });
});

test("the reference passes the hidden test under the added law", () => {
  const impl = folderWith({ "raft.ts": reference("raft.ts") });
  expect(tested("2a/leaders-cut-off-in-turn", impl)).toMatchObject({ status: 0 });
});

test("a correct counter passes its lab part, and one that repeats additions breaks the model", () => {
  expect(tested("counter-1", counter("request > (this.lastRequest.get(clerk) ?? 0)"))).toMatchObject({ status: 0 });
  const { status, stdout } = tested("counter-1", counter("request > 0"));
  expect(stdout).toContain("No order of the operations on the service explains their results.");
  expect(status).toBe(1);
});

test("any protocol passes a lab part that uses the `plain` protocol", () => {
  const replica = reference("raft.ts").replace(/\bRaft\b/g, "Replica");
  expect(tested("zab-1", folderWith({ "replica.ts": replica }))).toMatchObject({ status: 0 });
});
