/** `make messages` runs this test with MESSAGES=FILE, which writes the page there. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sourcesUnder } from "../import-rules";
import { OUTPUTS, outputsOf } from "../../base/outputs";
import { collectImportClosure } from "../../build/sources";
import { kitRoot } from "../../base/kit-root";
import { extractMessages, renderMessagesPage } from "./messages";

test("each message is extracted once and in full; names, types and imports are ignored", () => {
  const source = `
    import a from "a path with four words";
    type T = "a type with four words";
    const name = "two-words";
    say(\`\${who} applies index \${at}, but \${isLate ? "it is much too late" : ""}.\` + " Then it stops.");
    say("There is no such thing."); say("There is no such thing.");
    page("<p class='a b c d'>What <b>this</b> page says</p>"); run("(text) => print(text, to, all, of, them)");`;
  expect(extractMessages(source)).toEqual([
    "… applies index …, but …. Then it stops.",
    "it is much too late",
    "There is no such thing.",
    "What this page says",
  ]);
});

test("the page lists the messages by file, with those for students first", () => {
  // Parsing the whole kit takes seconds. To check the order, one folder for instructors and one for students are
  // enough.
  const folders = process.env.MESSAGES === undefined ? ["tester/grade/time", "tester/laws"] : ["tester"];
  const files = folders
    .flatMap((folder) => sourcesUnder(kitRoot(), folder))
    .filter((file) => !/\.(test|fixture)\.ts$/.test(file));
  const sources = new Map(files.map((file) => [file, readFileSync(join(kitRoot(), file), "utf8")]));
  const entries = outputsOf("package").map((name) => OUTPUTS[name].entry);
  const page = renderMessagesPage(sources, new Set(collectImportClosure(kitRoot(), entries)));
  if (process.env.MESSAGES !== undefined) writeFileSync(process.env.MESSAGES, page);
  const order = [
    "\n## tester/laws/demands.ts\n\n- A healthy majority elects a leader in time\n",
    "\n# Messages for instructors and maintainers\n",
    "\n## tester/grade/time/deadline.ts\n",
  ].map((text) => page.indexOf(text));
  expect(order[0]).toBeGreaterThan(0);
  expect(order).toEqual([...order].sort((a, b) => a - b));
});
