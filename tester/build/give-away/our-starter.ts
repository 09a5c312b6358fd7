/**
 * Recognizes the files of our own starter, which a test of the kit runs, so that no release needs to. Comparing with
 * the kit's starter/ wouldn't do: in a clone, that is the folder in which the instructor tries the labs.
 */
import { projectRoot } from "../../base/kit-root";
import { packageFolder } from "../../base/packages";
import { git } from "../../base/platform/git";
import { sha256 } from "../../base/platform/sha256";
import { readTextOrEmpty } from "../../base/read-text";
import { decodeText, withPlainLineEnds } from "../../base/text/decode";
import pinned from "./our-starter.json";

/** Returns a file's text, whatever its editor's encoding, byte order mark and line ends. */
export function textOfSource(bytes: Buffer): string {
  return withPlainLineEnds(decodeText(bytes).text);
}

export function hashOfSource(bytes: Buffer): string {
  return sha256([textOfSource(bytes)]).slice(0, 32);
}

export function isOurStarter(bytes: Buffer): boolean {
  return Object.values(pinned).includes(hashOfSource(bytes));
}

/** Returns our version of a starter file, if a course's installed package or a clone's last commit has it. */
export function findOurVersion(path: string): Buffer | undefined {
  const root = projectRoot();
  const installed = readTextOrEmpty(packageFolder("raftlab", root) ?? root, path);
  const committed = `${git(root, "show", `HEAD:./${path}`).output}\n`;
  return [installed, committed].map((text) => Buffer.from(text)).find(isOurStarter);
}
