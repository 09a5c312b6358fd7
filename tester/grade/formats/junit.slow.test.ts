import { DOMParser, type Document } from "@xmldom/xmldom";
import * as fc from "fast-check";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { validateXML } from "xmllint-wasm";
import { FULL_GRADE, MIXED_GRADE, UNJUDGED_GRADE } from "../grade.fixture";
import { anyGrade } from "./any-grade.fixture";
import { golden } from "./golden-file.fixture";
import { escapeDeep } from "../../base/text/displayed";
import { itemsOf, oneLine } from "./item";
import { formatJunit } from "./junit";

/** Set JUNIT_XSD to validate against another schema, such as Jenkins's junit-10.xsd. */
const SCHEMA = process.env.JUNIT_XSD ?? join(__dirname, "junit.xsd");

/** Returns the validation errors of these documents. */
async function errorsIn(texts: readonly string[]): Promise<string[]> {
  const xml = texts.map((contents, i) => ({ fileName: `${i}.xml`, contents }));
  const { errors } = await validateXML({
    xml,
    schema: readFileSync(SCHEMA, "utf8"),
    initialMemoryPages: 1_024,
    maxMemoryPages: 4_096,
  });
  return errors.map(({ rawMessage }) => rawMessage);
}

function read(text: string): Document {
  return new DOMParser({
    onError: (level, message) => {
      throw new Error(`${level}: ${message}`);
    },
  }).parseFromString(text, "text/xml");
}

test("junit.xml", async () => {
  const text = formatJunit([FULL_GRADE, MIXED_GRADE, UNJUDGED_GRADE]);
  expect(text).toBe(golden("junit.xml", text));
  expect(await errorsIn([text])).toEqual([]);
});

test("the output for any class matches the schema", async () => {
  const classes = await fc.sample(fc.array(anyGrade, { maxLength: 3 }), { numRuns: 50 });
  const texts = classes.map((grades) => formatJunit(grades));
  expect(await errorsIn(texts)).toEqual([]);
});

test("names and messages are parsed back as displayed", async () => {
  await fc.assert(
    fc.property(anyGrade, (grade) => {
      const cases = Array.from(read(formatJunit([grade])).getElementsByTagName("testcase"));
      const items = itemsOf(grade);
      expect(cases).toHaveLength(items.length);
      for (const [i, { name, lab, status, message }] of items.entries()) {
        expect(cases[i].getAttribute("name")).toContain(name);
        expect(cases[i].getAttribute("classname")).toBe(
          oneLine(`${escapeDeep(grade).submission.replace(/\./g, "_")}.${lab}`),
        );
        if (status !== "passed") expect(cases[i].textContent!.trim()).toBe(message.trim());
      }
    }),
  );
});

test("the schema rejects invalid output", async () => {
  const right = formatJunit([MIXED_GRADE]);
  const wrongs = [
    right.replace(/tests="\d+"/, 'tests="many"'),
    right.replace("<failure", "<oops").replace("</failure", "</oops"),
  ];
  for (const wrong of wrongs) expect(await errorsIn([wrong])).not.toEqual([]);
  expect(await errorsIn([right.replace("initial election", "initial \u0007 election")])).not.toEqual([]);
});
