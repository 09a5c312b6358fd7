import { generateServiceFiles } from "./main-package";
import type { GoService } from "../submission/language-list";
import { optionalClassesOf, withoutClasses } from "./service-table";

const TABLE: GoService = {
  receiver: "QueueServer",
  methods: { Push: "push", Pop: "pop" },
  fields: { Err: "status" },
  classes: {
    Queue: { package: "queue1/server", constructors: ["NewServer", "StartServer"] },
    Pusher: { source: "func newPusher() {}" },
    Popper: { source: "func newPopper() {}", isOptional: true },
  },
};

/** Returns the text of each file, for a submission whose server package declares these names. */
function textsFor(table: GoService, ...declared: string[]): string[] {
  const declares = (folder: string, name: string): boolean => folder === "queue1/server" && declared.includes(name);
  return generateServiceFiles(table, { declares, serversShareGlobals: true }).map(({ text }) => text);
}

test("each class gets a file in package main, and the last file lists them under the lab's names", () => {
  const files = generateServiceFiles(TABLE, { declares: () => true, serversShareGlobals: true });
  expect(new Set(files.map(({ name }) => name)).size).toBe(4);
  for (const { text } of files) expect(text).toMatch(/^\/\/go:build go1\.21\npackage main\n/);
  expect(files[1].text).toMatch(/\nfunc newPusher\(\) \{\}$/);
  const main = files[3].text;
  expect(main).toContain('Receiver = "QueueServer"');
  expect(main).toContain('labrpc.Pairs{{"Push", "push"}, {"Pop", "pop"}}, labrpc.Pairs{{"Err", "status"}}');
  for (const name of Object.keys(TABLE.classes)) expect(main).toContain(`{Class: "${name}", Function: new${name}}`);
});

test.each([
  ["NewServer", ["StartServer", "NewServer"]],
  ["StartServer", ["StartServer"]],
  ["StartServer", []],
])("%s is the server's constructor if its package declares %j", (constructor, declared) => {
  expect(textsFor(TABLE, ...declared)[0]).toContain(
    `import it "course/queue1/server"\nvar newQueue = it.${constructor}\n`,
  );
});

test("a second build leaves out the optional classes", () => {
  const needed = withoutClasses(TABLE, optionalClassesOf(TABLE));
  expect(
    textsFor(needed)
      .join()
      .match(/Class: "\w+"|Popper/g),
  ).toEqual(['Class: "Queue"', 'Class: "Pusher"']);
  expect(optionalClassesOf(needed)).toEqual([]);
});
