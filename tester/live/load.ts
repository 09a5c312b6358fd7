/** A load generator. Its clients send HTTP requests to a live cluster as fast as it replies, and record the results. */
import { Agent } from "node:http";
import type { Randomness } from "../engine/sim/random";
import { send } from "./running";

const KEYS = 20;
const WRITES_PPM = 500_000;

export interface LoadOptions {
  port: number;
  clients: number;
  forMs: number;
  randomness: Randomness;
  /** Called with the elapsed fraction of the time, from 0 to 1. */
  progress: (share: number) => void;
}

export interface LoadResult {
  /** The latency of each successful operation, in ascending order. */
  latenciesMs: number[];
  /** The number of operations that failed or timed out. */
  unanswered: number;
  /** The history in Jepsen's format: one line of EDN for each invocation and each completion. */
  history: string[];
}

export async function generateLoad({ port, clients, forMs, randomness, progress }: LoadOptions): Promise<LoadResult> {
  const agent = new Agent({ keepAlive: true, maxSockets: clients });
  const result: LoadResult = { latenciesMs: [], unanswered: 0, history: [] };
  const beganAtMs = performance.now();
  const run = randomness.stream("boot").int(0, 999_999_999);
  const client = async (number: number): Promise<void> => {
    const rng = randomness.stream("change", number);
    let process = number;
    for (let i = 0; performance.now() < beganAtMs + forMs; i++) {
      const key = `load-${run}-${rng.int(1, KEYS)}`;
      const value = rng.chance(WRITES_PPM) ? `${number}.${i} ` : undefined;
      const f = value === undefined ? "get" : "append";
      const addToHistory = (type: string, text: string | undefined): void => {
        const ednValue = text === undefined ? "nil" : JSON.stringify(text);
        result.history.push(`{:process ${process}, :type :${type}, :f :${f}, :key "${key}", :value ${ednValue}}`);
      };
      addToHistory("invoke", value);
      const startedAtMs = performance.now();
      const path = value === undefined ? `/kv/${key}` : `/kv/${key}/append`;
      const method = value === undefined ? "GET" : "POST";
      const { status, text } = await send({ agent, port, method, path }, value).catch(() => ({ status: 0, text: "" }));
      if (status === 200) {
        result.latenciesMs.push(performance.now() - startedAtMs);
        addToHistory("ok", value ?? text);
      } else {
        result.unanswered++;
        addToHistory("info", value);
        if (status === 0) return; // The cluster has stopped.
        // The operation may still take effect, so it stays open. As in Jepsen, the client continues under a new process
        // ID.
        process += clients;
      }
      progress((performance.now() - beganAtMs) / forMs);
    }
  };
  await Promise.all(Array.from({ length: clients }, (_, number) => client(number)));
  agent.destroy();
  result.latenciesMs.sort((a, b) => a - b);
  return result;
}
