/**
 * `node compile-child.js ROLE PROTOCOL CHECKSUM DIR` prints one line of JSON: the compiled submission, its problems, or
 * how its files have changed. With `self-test` as the role, it compiles a fixed line to check that the machine works.
 */
import "../../load-languages";
import { transform } from "esbuild";
import { compile } from "./compile";
import type { ProtocolInterface, RoleInterface } from "../../engine/runtime/entries";
import { endIfOrphaned } from "../../engine/runtime/orphan";
import { checksumFromArg, withVerifiedFiles } from "./checksum";

endIfOrphaned();
const [role, protocol, checksum, folder] = process.argv.slice(2) as [string, string, string, string];
const work = (): Promise<object> =>
  role === "self-test"
    ? transform("let x = 1;")
    : compile(folder, JSON.parse(role) as RoleInterface, JSON.parse(protocol) as ProtocolInterface);
void withVerifiedFiles(folder, checksumFromArg(checksum), work).then((answer) =>
  process.stdout.write(`${JSON.stringify(answer)}\n`),
);
