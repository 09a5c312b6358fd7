/**
 * Connects to the Canvas or Moodle assignment at a web address, for `raftlab download` and `raftlab upload`, and turns
 * the service's errors into messages for the instructor.
 */
import { ACCESS_TOKEN } from "../base/access-token";
import { MachineError } from "../base/fault";
import { UsageError } from "../base/usage-error";
import { canvas } from "./canvas/canvas";
import { Connection, Malfunction, Refusal, Unauthorized, Unavailable, type ConnectionOptions } from "./connection";
import { moodle } from "./moodle/moodle";
import type { Service, WebPlatform } from "./service";

const PLATFORMS: readonly WebPlatform[] = [canvas, moodle];

const MANUAL = "See docs/instructors/canvas-and-moodle.md.";

export interface Session {
  /** The platform's name. */
  platform: string;
  /** The assignment's address, in its usual form. */
  url: string;
  service: Service;
  retry: Connection["retry"];
}

export interface SessionOptions extends ConnectionOptions {
  token: string | undefined;
}

/** @throws UsageError if the address isn't an assignment's. It isn't repeated, because it may contain a secret. */
export function recognizeAddress(typed: string): { platform: WebPlatform; address: URL } {
  for (const platform of PLATFORMS) {
    const address = /^https?:/i.test(typed) && URL.canParse(typed) ? platform.recognize(new URL(typed)) : undefined;
    if (address !== undefined) return { platform, address };
  }
  throw new UsageError(
    'That isn\'t the address of an assignment. Open the assignment in your browser, and copy its address in quotes, such as "https://HOST/courses/12/assignments/34" (Canvas) or "https://HOST/mod/assign/view.php?id=56" (Moodle).',
  );
}

/** @throws UsageError if the service refuses, and MachineError if it stays unavailable */
export async function withService<T>(
  typed: string,
  options: SessionOptions,
  work: (session: Session) => Promise<T>,
): Promise<T> {
  const { platform, address } = recognizeAddress(typed);
  const advice = `${platform.tokenAdvice} ${MANUAL}`;
  const token = options.token?.trim() ?? "";
  if (!/^[!-~]+$/.test(token)) throw new UsageError(`Set ${ACCESS_TOKEN} to your access token alone. ${advice}`);
  const connection = new Connection(address, token, options);
  try {
    const service = await platform.open(address, connection);
    return await work({ platform: platform.name, url: address.href, service, retry: (each) => connection.retry(each) });
  } catch (error) {
    if (error instanceof Unauthorized)
      throw new UsageError(
        `${address.host} doesn't accept the token in ${ACCESS_TOKEN}: ${error.message}. With a valid one, the same command resumes. ${advice}`,
      );
    if (error instanceof Unavailable || error instanceof Malfunction)
      throw new MachineError(`Gave up, because ${error.message}. The same command resumes the work.`);
    if (error instanceof Refusal)
      throw new UsageError(
        `Can't read ${address.href}: ${error.message}. The token must be that of one of its teachers.`,
      );
    throw error;
  }
}
