/** Times the commands that serve requests or send them. Both ends are on this machine. */
import { join } from "node:path";
import { ACCESS_TOKEN } from "../../../tester/base/access-token";
import { readText } from "../../../tester/base/read-text";
import { ON_TIME } from "../../../tester/lms/canvas/class.fixture";
import { CanvasStandIn } from "../../../tester/lms/canvas/stand-in.fixture";
import { finished, timeCommand, type TimedCommand } from "../timer";
import { type, wordsOf, type Desk } from "./desk";

const ADDRESS = /localhost:(\d+)/;

/** Times `live` from its start until it has answered these requests, one after the other, and has ended. */
export async function liveFor(desk: Desk, requests: number): Promise<TimedCommand> {
  let answered = 0;
  const send = async (text: string): Promise<void> => {
    for (; answered < requests; answered++) {
      const url = `http://127.0.0.1:${ADDRESS.exec(text)![1]}/kv/k${answered % 10}`;
      const response = await fetch(url, { method: "PUT", body: String(answered) });
      await response.text();
      if (!response.ok) return;
    }
  };
  const words = wordsOf(desk, "live --impl @/right --port 0 --data #");
  const timed = await timeCommand(words, desk.handout, ADDRESS, send);
  if (answered < requests) throw new Error(`live answered ${answered} requests, and printed:\n${timed.text}`);
  return timed;
}

/** Times `download` or `upload` with the stand-in of Canvas, whose own CPU time is included. */
export async function withCanvas(desk: Desk, command: "download" | "upload", students: number): Promise<TimedCommand> {
  const canvas = await new CanvasStandIn("benchmark").start();
  const files = { "raft.ts": readText(desk.scratch, "right", "raft.ts") };
  for (let i = 0; i < students; i++) canvas.submit(canvas.enroll(`Student ${i}`, `s${i}`), files, ON_TIME);
  const withToken = (typed: string, expected: RegExp): Promise<TimedCommand> =>
    finished(["env", `${ACCESS_TOKEN}=${canvas.token}`, ...wordsOf(desk, typed)], desk.course, expected);
  const folder = join("@", `${command}-${students}`);
  try {
    const download = await withToken(`download ${canvas.url} ${folder}`, / fetched: /);
    if (command === "download") return download;
    const typed = `grade ${folder} --out ${folder}-grades --labs 2a --seeds 1`;
    await type(desk, { where: "course", typed, expected: / graded, / });
    return await withToken(`upload ${folder}-grades --yes`, /(\d+) of \1 grades uploaded/);
  } finally {
    await canvas.stop();
  }
}
