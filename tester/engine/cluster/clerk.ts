import type { NodeId } from "../trace/event";
import type { ClerkRequest } from "./host";

/**
 * One client of the k/v service: a realm of its own, at most one operation open (docs/students/interface.md#clerks).
 */
export class Clerk {
  /** What it waits for. */
  open: ClerkRequest | undefined;
  /** What it asked for last, answered or not. */
  last: ClerkRequest | undefined;
  /** How long its longest operation took so far, ms. */
  longestMs = 0;

  constructor(
    readonly id: NodeId,
    private readonly nowMs: () => number,
    private readonly operate: (
      clerk: NodeId,
      request: ClerkRequest,
      answered: (value: string | undefined) => void,
    ) => void,
  ) {}

  /** Resolves when the service has answered: perhaps never. */
  async get(key: string): Promise<string> {
    return (await this.ask({ op: "get", key }))!;
  }

  async put(key: string, value: string): Promise<void> {
    await this.ask({ op: "put", key, value });
  }

  async append(key: string, value: string): Promise<void> {
    await this.ask({ op: "append", key, value });
  }

  private ask(request: ClerkRequest): Promise<string | undefined> {
    if (this.open !== undefined) throw new Error("this scenario asks a clerk for two things at once");
    this.open = this.last = request;
    const beganAtMs = this.nowMs();
    return new Promise((resolve) => {
      this.operate(this.id, request, (value) => {
        this.open = undefined;
        this.longestMs = Math.max(this.longestMs, this.nowMs() - beganAtMs);
        resolve(value);
      });
    });
  }
}
