/** A test helper that runs one realm in a child process (lone-child.fixture.ts). */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { EXPOSE_STACK_WRITER } from "../../base/platform/stack-writer";
import { EffectChecker } from "./effects";
import { kitRoot } from "../../base/kit-root";
import type { ChildInput } from "./lone-child.fixture";
import { ofKind, programOf, raftWith } from "./lone-server.fixture";
import type { Effect } from "./mailbox";

let built: string | undefined;

/** Returns the child's bundled program. It is passed on standard input, so that no file is left behind. */
function childProgram(): string {
  const entryPoints = [join(__dirname, "lone-child.fixture.ts")];
  const options = { bundle: true, write: false, platform: "node" } as const;
  built ??= buildSync({ ...options, entryPoints, external: ["esbuild"] }).outputFiles[0]!.text;
  return built;
}

/** Returns the effects of the boot and of each event, from a child process with the given environment variables. */
export async function effectsInChild(
  members: string,
  events: ChildInput["events"] = [],
  environment: Record<string, string> = {},
): Promise<Effect[][]> {
  const program = await programOf({ "raft.ts": raftWith(members) });
  const input: ChildInput = { program, boot: {}, events };
  const printed = execFileSync(process.execPath, [EXPOSE_STACK_WRITER, "--no-warnings", "-"], {
    // The input may be too long for a real argument.
    input: `process.argv[2] = ${JSON.stringify(JSON.stringify(input))};\n${childProgram()}`,
    cwd: kitRoot(),
    encoding: "utf8",
    env: { ...process.env, ...environment },
  });
  return (JSON.parse(printed) as unknown[][]).map((raw) => new EffectChecker("Raft").check(raw, raw.length));
}

/** Evaluates an expression in a child's realm, and returns its value after a round trip through JSON. */
export async function evaluateInChild(expression: string, environment: Record<string, string> = {}): Promise<unknown> {
  const members = `requestVote() { return [${expression}]; }`;
  const [, effects] = await effectsInChild(members, [["request", 1, "Raft.requestVote", "null"]], environment);
  return (JSON.parse(ofKind(effects!, "answer")[0]![1]) as unknown[])[0];
}
