/**
 * Recognizes the files of our own starter, which a test of the kit runs, so that no release needs to. Comparing with
 * the kit's starter/ wouldn't do: in a clone, that is the folder in which the instructor tries the labs.
 */
import { sha256 } from "../../base/platform/sha256";
import pinned from "./our-starter.json";

export function hashOfSource(bytes: Buffer): string {
  return sha256([bytes.toString("utf8").replaceAll("\r\n", "\n")]).slice(0, 32);
}

export function isOurStarter(bytes: Buffer): boolean {
  return Object.values(pinned).includes(hashOfSource(bytes));
}
