/**
 * Encodes a submission and the token that replays one of its runs in a URL fragment, for the playground's shareable
 * links. Browsers never send the fragment to a server.
 */
import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import { isObject } from "../course/definition";
import { whyInvalidName } from "../submission/take";
import { fromBase64url, toBase64url } from "../base/text/base64";
import type { FileTexts } from "./file-texts";

export interface LinkedRun {
  token: string;
  files: FileTexts;
}

/** Returns `#run=2a/initial-election/7&code=…`. The code is JSON, deflated and encoded as URL-safe Base64. */
export function encodeFragment({ token, files }: LinkedRun): string {
  const code = toBase64url(deflateSync(strToU8(JSON.stringify(files)), { level: 9 }));
  return `#run=${encodeURIComponent(token).replaceAll("%2F", "/")}&code=${code}`;
}

/** Parses the output of {@link encodeFragment}. Returns undefined for any other text, including a truncated link. */
export function parseFragment(fragment: string): LinkedRun | undefined {
  const [, token, code] = /^#run=([^&]+)&code=([\w-]+)$/.exec(fragment) ?? [];
  if (token === undefined || code === undefined) return undefined;
  try {
    const files = JSON.parse(strFromU8(inflateSync(fromBase64url(code)))) as unknown;
    return isFiles(files) ? { token: decodeURIComponent(token), files } : undefined;
  } catch {
    return undefined;
  }
}

function isFiles(value: unknown): value is Record<string, string> {
  if (!isObject(value)) return false;
  const texts = Object.entries(value);
  return (
    texts.length > 0 && texts.every(([name, text]) => whyInvalidName(name) === undefined && typeof text === "string")
  );
}
