/** Differences between lab parts belong in their definitions, so no code in the tester may compare lab names. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { filesOf } from "../engine/runtime/entries";
import { electiveLabs, labNames, labPart } from "./registry";

/** Test data that imitates a submission's output. */
const TEXTS = join("text", "nasty.ts");

const TESTER = join(__dirname, "..");

const NAME = `["'\`](?:${labNames().join("|")})["'\`]`;

/** Matches a lab name in a comparison, a `case` or a table key, and code that inspects part of a lab name. */
const COMPARISON = new RegExp(
  [
    `[!=]==? ?${NAME}`,
    `${NAME} ?[!=]==?`,
    `case ${NAME}`,
    `includes\\(${NAME}`,
    `${NAME}: `,
    `\\blab(\\[0\\]|\\.(startsWith|charAt|slice)\\()`,
  ].join("|"),
  "g",
);

function comparisonsIn(text: string): string[] {
  return [...text.matchAll(COMPARISON)].map(([found]) => found);
}

test("no product code compares the names of labs", () => {
  const files = readdirSync(TESTER, { recursive: true, encoding: "utf8" }).filter(
    (file) => file.endsWith(".ts") && !/\.(test|fixture)\.ts$/.test(file) && file !== TEXTS,
  );
  expect(files.length).toBeGreaterThan(300);
  const found = files.flatMap((file) =>
    comparisonsIn(readFileSync(join(TESTER, file), "utf8")).map((comparison) => `${file}: ${comparison}`),
  );
  expect(found).toEqual([]);
});

test("the tester names no elective lab part, and none of their files, folders or classes", () => {
  const services = electiveLabs().flatMap((lab) => labPart(lab).service?.interface ?? []);
  const classes = JSON.stringify(services).match(/(?<="className":")[A-Z][a-z]+[A-Z]\w+/g)!;
  const folders = services.flatMap(filesOf).map((file) => `${file.split("/")[0]}/`);
  const labs = electiveLabs().flatMap((lab) => [
    `["'\`/]${lab}["'\`/]`,
    `[Ll]ab ${lab}\\b`,
    `[Ll]ab ${lab.toUpperCase()}\\b`,
  ]);
  const named = new RegExp([...labs, ...folders, ...classes, "ErrMaybe", "ErrVersion", "ErrWrongGroup"].join("|"));
  expect(["Lab 5A", '"5b"', "starter/versioned/x.ts", "ShardServer"].filter((text) => !named.test(text))).toEqual([]);
  const files = readdirSync(TESTER, { recursive: true, encoding: "utf8" }).filter(
    (file) =>
      /\.(ts|json|mk|css|html)$/.test(file) && !/\.(test|fixture)\.ts$|^released.files.|our-starter\.json$/.test(file),
  );
  expect(
    files.flatMap(
      (file) => named.exec(readFileSync(join(TESTER, file), "utf8"))?.map((word) => `${file}: ${word}`) ?? [],
    ),
  ).toEqual([]);
});

test.each([
  `if (lab.startsWith("3")) return;`,
  `const mayCrash = lab !== "2a";`,
  `const NEEDS = { "2b": [] };`,
  `switch (lab) { case "3b": }`,
])("a comparison is detected: %s", (text) => {
  expect(comparisonsIn(text)).not.toEqual([]);
});

test("a canvas's 2d context isn't mistaken for a lab name", () => {
  expect(comparisonsIn(`canvas.getContext("2d")`)).toEqual([]);
});
