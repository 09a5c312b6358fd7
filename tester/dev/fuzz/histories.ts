/** Fuzzes `raftlab check-history` with EDN, Jepsen logs and the kit's own traces. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { checkHistory } from "../../cli/student/check-history";
import type { Boundary } from "./boundary";
import { anyEdits, mangle, type TextEdit } from "./mangle";

interface HistoryCase {
  model: string;
  lines: string[];
  edits: TextEdit[];
  /**
   * Whether to render the HTML page. Only some cases do, because rendering takes as long as everything else combined.
   */
  isDrawn: boolean;
}

const process = fc.nat({ max: 3 });
const value = fc.constantFrom("nil", "0", "1", "2", '"a"', '"b"', "[1 2]", "1.5e3M", "1/3", "#{1}", "\\newline");
const phase = fc.constantFrom("invoke", "invoke", "ok", "ok", "fail", "info");
const op = fc.constantFrom("read", "write", "cas", "get", "put", "append");

const edn = fc
  .tuple(process, phase, op, value)
  .map(([who, type, f, what]) => `{:process ${who}, :type :${type}, :f :${f}, :key "k", :value ${what}}`);
const logged = fc
  .tuple(process, phase, op, value)
  .map(([who, type, f, what]) => `INFO  jepsen.util - ${who}\t:${type}\t:${f}\t${what}`);
const traced = fc
  .tuple(fc.nat({ max: 9 }), fc.integer({ min: 3, max: 4 }), fc.nat({ max: 3 }), fc.boolean())
  .map(([n, server, operation, isCall]) =>
    isCall
      ? `{"n":${n},"atUs":${n},"kind":"invoke","server":${server},"operation":${operation},"op":"put","key":"k","value":"v"}`
      : `{"n":${n},"atUs":${n},"kind":"ok","server":${server},"operation":${operation}}`,
  );

export const histories: Boundary<HistoryCase> = {
  name: "histories",
  weight: 44,
  cases: fc.record({
    model: fc.constantFrom("auto", "auto", "auto", "key-value", "register"),
    lines: fc.oneof(...[edn, edn, logged, traced].map((line) => fc.array(line, { maxLength: 12 }))),
    edits: anyEdits,
    isDrawn: fc.nat({ max: 7 }).map((each) => each === 7),
  }),
  judge({ model, lines, edits, isDrawn }, folder) {
    const file = join(folder, "history");
    writeFileSync(file, mangle(`${lines.join("\n")}\n`, edits));
    checkHistory(file, {
      model,
      budget: "100000",
      json: join(folder, "json"),
      ...(isDrawn && { html: join(folder, "html") }),
    });
  },
};
