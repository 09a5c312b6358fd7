/**
 * Pins the traces of short runs of the reference solutions, so that no change to the simulated world goes unnoticed. If
 * you meant to change these runs, `make golden` rewrites golden.json. To pin another run, add its token there first.
 * A walk that changes after its release needs a new version (tester/extra-runs/versions.ts).
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { labPart } from "../../../tester/course/registry";
import { parseToken } from "../../../tester/course/token";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { bankOfLab } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import { referenceOf } from "../../programs/references";
import golden from "./golden.json";

const isWriting = process.env.GOLDEN === "write";
const hashes: Record<string, string> = { ...golden };
const programs = new Map<string, LoadedProgram>();

async function referenceFor(lab: string) {
  const { role } = labPart(lab);
  const [source] = bankOfLab(lab).variants;
  const key = `${referenceOf(lab)} ${role}`;
  if (!programs.has(key)) programs.set(key, new LoadedProgram(await buildProgram(source, role)));
  return programs.get(key)!;
}

async function traceHashOf(token: string): Promise<string> {
  const run = parseToken(token)!;
  const { outcome } = await handleRequest(await referenceFor(run.lab), { ...run, trace: "never" });
  expect(outcome.verdict).toBe("pass");
  return outcome.traceHash;
}

test.each(Object.keys(golden))("%s keeps its trace (make golden accepts a change)", async (token) => {
  const hash = await traceHashOf(token);
  if (isWriting) hashes[token] = hash;
  expect(hash).toBe(hashes[token]);
});

afterAll(() => {
  if (isWriting) writeFileSync(join(__dirname, "golden.json"), `${JSON.stringify(hashes, undefined, 2)}\n`);
});
