/** Builds the files of a bug hunt: the students' exercises and the instructor's answer key. */
import type { FolderContents } from "../../../tester/base/written-folder";
import { folderName } from "../../../tester/grade/candidate/folder-name";
import type { Exercise, HuntKey } from "../../../tester/grade/hunt/hunt-key";
import { studentKey } from "../../../tester/grade/student";
import { compile, HUNT_FILE } from "../../../tester/run/gate/compile";
import { Pool } from "../../../tester/run/child/pool";
import { parseToken } from "../../../tester/course/token";
import { sourcesOf } from "../../programs/bank";
import { rulesBrokenBy } from "../../programs/also-broken";
import { drawFor } from "./deal";
import { disguised } from "./disguise";
import { ANSWER, taskPage } from "./page";
import { rulesTaught, type Bug } from "./pool";
import { formatJsonFile } from "../../../tester/base/text/json";
import { MemoryTree } from "../../../tester/submission/memory-tree";

/** Whether the program, exactly as handed out, fails the run that its README names. */
async function fails(program: string, token: string): Promise<boolean> {
  const compiled = await compile(new MemoryTree({ "raft.ts": program, [HUNT_FILE]: ANSWER }), "raft");
  if (!compiled.ok) return false;
  const pool = new Pool(compiled.program, 1);
  const { outcome } = await pool.run({ ...parseToken(token)!, trace: "never" }).finally(() => pool.close());
  return outcome.verdict === "fail";
}

/** Builds one student's exercise. @throws Error if the program doesn't fail as expected, which is a bug in the kit */
export async function exerciseFor(
  student: Exercise["student"],
  { mutant, token }: Bug,
  key: Buffer,
): Promise<Exercise> {
  const handle = studentKey(student);
  const program = await disguised(sourcesOf(mutant)["raft.ts"], drawFor(key, "words", handle));
  if (!(await fails(program, token)))
    throw new Error(`${mutant.name}, written for ${handle}, doesn't fail in ${token}`);
  const { name: bug, sin } = mutant;
  return { student, folder: folderName(handle), bug, sin, rules: rulesBrokenBy(mutant), token, program };
}

export function contentsOf(key: HuntKey): FolderContents {
  const contents = new Map([["key.json", Buffer.from(formatJsonFile(key))]]);
  const rules = rulesTaught(key.lab);
  for (const { folder, program, token } of key.exercises) {
    contents.set(`students/${folder}/README.md`, Buffer.from(taskPage(key.lab, token, rules)));
    contents.set(`students/${folder}/raft.ts`, Buffer.from(program));
    contents.set(`students/${folder}/${HUNT_FILE}`, Buffer.from(ANSWER));
  }
  return contents;
}
