/** Upgrades a release's handout in mid-term, and follows the manual in a student's clone of it. */
import { kitRoot } from "../base/kit-root";
import { folderWith } from "../build/course-sources/course.fixture";
import { attempt, cloneOf, commandsBelow, commit, read, type } from "../build/handout/desk.fixture";
import { raftlab } from "../cli/command.fixture";
import handout10 from "./files/0.10/handout.json";
import handout11 from "./files/0.11/handout.json";
import handout12 from "./files/0.12/handout.json";
import handout13 from "./files/0.13/handout.json";
import handout14 from "./files/0.14/handout.json";
import handout15 from "./files/0.15/handout.json";
import { sampled } from "../dev/sample.fixture";
import { isOlder } from "./older.fixture";

const HANDOUTS = [
  ["0.10", handout10, commandsBelow("Update an older handout", read(kitRoot(), "CHANGELOG.md"))],
  ["0.11", handout11, "make update"],
  ["0.12", handout12, "make update"],
  ["0.13", handout13, "make update"],
  ["0.14", handout14, "make update"],
  ["0.15", handout15, "make update"],
] as const;

// CI upgrades only the newest of the older ones.
sampled(test, HANDOUTS.length).each(HANDOUTS.filter(([version]) => isOlder(version)).toReversed())(
  "a student with a handout of %s gets the next lab and its tester, and keeps her work",
  async (_, handout, update) => {
    const course = commit(folderWith(handout));
    const desk = cloneOf(course);
    const manifest = JSON.parse(handout["package.json"]);
    const work = {
      "starter/raft.ts": `// mine\n${handout["starter/raft.ts"]}`,
      "package.json": JSON.stringify({ ...manifest, scripts: { ...manifest.scripts, mine: "echo mine" } }),
      // npm has rewritten her lock file.
      "package-lock.json": JSON.stringify(JSON.parse(handout["package-lock.json"])),
    };
    commit(folderWith(work, desk));

    const { stdout } = await raftlab(["handout", course, "--labs", "2b", "--force"]);
    expect(stdout).toContain("Lab parts: 2a, 2b.");
    commit(course);

    type(desk, update);
    expect(read(desk, "starter/raft.ts")).toBe(work["starter/raft.ts"]);
    expect(type(desk, "npm run --silent mine")).toBe("mine\n");
    expect(attempt(desk, "make test-2b").text).toContain("Not started: you still have to write");
  },
  600_000,
);
