/**
 * `node typecheck-child.js kept|fresh ROLE PROTOCOL SEAL DIR`: prints what the type check finds, or how the submission's seal was
 * broken, as one line of JSON. Runs beside the simulation. With `self-test` in place of a role it looks at a line of its own:
 * it ends well if the machine does.
 */
import type { ProtocolInterface, RoleInterface } from "../../engine/realm/entries";
import { endIfOrphaned } from "../../engine/realm/orphan";
import { sealFromWord, underSeal } from "../compiler/seal";
import { checkAnew, typecheck, type TypeErrors } from "./typecheck";

/** What is found; or in what way the compiler broke down over the submission. */
export type Checked = TypeErrors | { broken: string };

/** A compiler that isn't there, or can't be read, is nobody's fault but the kit's. */
function isOurs(error: Error): boolean {
  return "code" in error;
}

function check(store: string, role: RoleInterface, { replica }: ProtocolInterface, folder: string): Checked {
  try {
    return store === "kept" ? typecheck(folder, role, replica) : checkAnew(folder, role, replica);
  } catch (error) {
    if (!(error instanceof Error) || isOurs(error)) throw error;
    return { broken: error.message.split("\n", 1)[0]!.slice(0, 200) };
  }
}

function selfTest(): TypeErrors {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- slow to load, and needed here alone
  const ts = require("typescript") as typeof import("typescript");
  ts.transpileModule("let x: number = 1;", {});
  return { diagnostics: [], contract: [], warnings: [] };
}

endIfOrphaned();
const [store, role, protocol, seal, folder] = process.argv.slice(2) as [string, string, string, string, string];
const work = () =>
  role === "self-test"
    ? selfTest()
    : check(store, JSON.parse(role) as RoleInterface, JSON.parse(protocol) as ProtocolInterface, folder);
void underSeal(folder, sealFromWord(seal), work).then((answer) => process.stdout.write(`${JSON.stringify(answer)}\n`));
