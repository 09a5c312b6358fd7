/**
 * Implements `bootServer` for a student's own unit tests: compiles the student's code as the lab's tests do, and boots
 * a single server.
 */
import { url } from "node:inspector";
import { resolve } from "node:path";
import { getOrInsert } from "../../base/get-or-insert";
import { expandTilde } from "../../base/platform/tilde";
import { projectRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import {
  checkDefinition,
  checkValue,
  COUNT,
  FUNCTION,
  isObject,
  optional,
  TEXT,
  type FieldRule,
} from "../../course/definition";
import { checkLab } from "../../course/choose-tests";
import { defaultLabs, labPart, protocolOfLab } from "../../course/registry";
import { LoadedProgram } from "../../engine/runtime/realm";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { compile } from "../../run/gate/compile";
import { withInlineSourceMap } from "../../run/debugger/in-process";
import { formatProblem } from "../../submission/compiler/problem";
import { resolveSubmission, starterFor } from "../submission";
import { SteppedServer } from "./one-server";
import type { BootOptions, OneServer } from "./testing";

function integerAtLeast(least: number): FieldRule {
  return optional({
    wanted: `an integer of at least ${least}`,
    fits: (value) => Number.isSafeInteger(value) && (value as number) >= least,
  });
}

const OPTIONS: Readonly<Record<keyof BootOptions, FieldRule>> = {
  lab: optional(TEXT),
  impl: optional(TEXT),
  servers: optional(COUNT),
  me: integerAtLeast(0),
  seed: integerAtLeast(0),
  maxRaftState: integerAtLeast(-1),
  group: optional(TEXT),
  peers: optional(FUNCTION),
  disk: optional({
    wanted: "{ state, snapshot }, each a string or left out",
    fits: (disk) =>
      isObject(disk) &&
      Object.entries(disk).every(([name, text]) => ["state", "snapshot"].includes(name) && optional(TEXT).fits(text)),
  }),
};

const OWNER = "the options of bootServer";

/** Caches compiled programs. Jest reloads this module for each test file, so edits are always picked up. */
const programs = new Map<string, Promise<LoadedProgram>>();

async function compileAndLoad(folder: string, lab: string): Promise<LoadedProgram> {
  const isDebugged = url() !== undefined;
  const compiled = await compile(folder, labPart(lab).role, protocolOfLab(lab), isDebugged);
  if (!compiled.ok) throw new UsageError(`Your code doesn't compile: ${formatProblem(compiled.problems[0])}`);
  return new LoadedProgram(isDebugged ? withInlineSourceMap(compiled.program, folder) : compiled.program);
}

export async function bootServer(options: BootOptions = {}): Promise<OneServer> {
  checkDefinition(OWNER, options, OPTIONS);
  const { lab = defaultLabs()[0], impl = expandTilde(process.env.IMPL || DEFAULT_IMPL) } = options;
  const { servers = 3, me = 0, seed = 1, disk = {}, maxRaftState = -1, peers = () => undefined } = options;
  checkValue(OWNER, "me", me, { wanted: `below ${servers}, the number of servers`, fits: () => me < servers });
  checkLab(lab);
  const folder = resolve(
    resolveSubmission(resolve(projectRoot(), starterFor(impl, protocolOfLab(lab))), protocolOfLab(lab)),
  );
  const program = getOrInsert(programs, `${lab} ${folder}`, () => compileAndLoad(folder, lab));
  const group = labPart(lab).service?.interface.hasGroups ? (options.group ?? "G1") : undefined;
  const surroundings = { servers, me, seed, disk, maxRaftState, peers, group };
  const server = new SteppedServer(await program, labPart(lab).role, folder, surroundings);
  await server.restart();
  return server;
}
