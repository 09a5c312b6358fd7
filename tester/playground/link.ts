/** A submission and one of its runs as the fragment of an address: browsers send a fragment to nobody. */
import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import { whyNotName } from "../submission/take";
import { base64Of, bytesOf } from "../base/text/base64";

/** What a link opens. */
export interface Linked {
  /** The run's token, as a failure prints it. */
  token: string;
  /** The submission's texts, by file name. */
  files: Readonly<Record<string, string>>;
}

/** `#run=2a/initial-election/7&code=…`; the code is JSON, deflated, in the Base64 of addresses. */
export function fragmentOf({ token, files }: Linked): string {
  const code = base64Of(deflateSync(strToU8(JSON.stringify(files)), { level: 9 }));
  const forAddresses = code.replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
  return `#run=${encodeURIComponent(token).replaceAll("%2F", "/")}&code=${forAddresses}`;
}

/** What {@link fragmentOf} wrote. @returns `undefined` for any other text, and for a link that was cut short */
export function linkedIn(fragment: string): Linked | undefined {
  const [, token, code] = /^#run=([^&]+)&code=([\w-]+)$/.exec(fragment) ?? [];
  if (token === undefined || code === undefined) return undefined;
  try {
    const packed = bytesOf(code.replaceAll("-", "+").replaceAll("_", "/"));
    const files = JSON.parse(strFromU8(inflateSync(packed))) as unknown;
    return isFiles(files) ? { token: decodeURIComponent(token), files } : undefined;
  } catch {
    return undefined;
  }
}

function isFiles(value: unknown): value is Record<string, string> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  const texts = Object.entries(value);
  return texts.length > 0 && texts.every(([name, text]) => whyNotName(name) === undefined && typeof text === "string");
}
