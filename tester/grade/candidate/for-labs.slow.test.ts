import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { readFiles, readText } from "../../base/read-text";
import { folderWith } from "../../build/course-sources/course.fixture";
import { listFiles } from "../../build/course-sources/list-files";
import { resolveProtocol } from "../../cli/choose-protocol";
import { raftlab } from "../../cli/command.fixture";
import { currentCourse, useCourse } from "../../course/course";
import { collectForLabs, whyProtocolIsUngradable } from "./for-labs";

type Files = Record<string, string>;

const STARTERS: Files = Object.fromEntries(
  [...readFiles(kitRoot(), listFiles(kitRoot(), "starter"))].map(([name, text]) => [name, String(text)]),
);

/** Returns the starters after a student has replaced each stub of these lab parts in starter/px/. */
function withPaxosStore(labs: string, replacement = "// done"): Files {
  const stub = new RegExp(`(return )?todo\\("(${labs})", ".*`, "g");
  const own = ["starter/px/server.ts", "starter/px/client.ts"];
  return { ...STARTERS, ...Object.fromEntries(own.map((name) => [name, STARTERS[name].replace(stub, replacement)])) };
}

test.each(["// $&", "/*\n$&\n*/"])("a stub that is commented out as %j is no gap", (comment) => {
  expect(collectForLabs(folderWith(withPaxosStore("3a", comment)), ["3a"]).protocol).toBe("px");
});

test("a service that isn't begun is in the folder in which the service below it is written", () => {
  expect(collectForLabs(folderWith(withPaxosStore("3a")), ["3b"]).protocol).toBe("px");
});

describe("lab parts whose code is in different folders", () => {
  const whole = withPaxosStore("3a");
  const withoutRaft = Object.fromEntries(Object.entries(whole).filter(([name]) => !/^starter\/\w+\.ts$/.test(name)));
  const SEPARATELY = /^The code .* is in different folders, so .* separately\.$/;

  test.each<[string, Files]>([
    ["1a,px-1,3a", withoutRaft],
    ["1a,3a", withoutRaft],
    ["1a,3a", whole],
  ])("%s get no grade, and no command runs them together", (list, files) => {
    const impl = folderWith(files);
    const labs = list.split(",");
    expect(collectForLabs(impl, labs).fault).toMatch(SEPARATELY);
    expect(() => resolveProtocol(labs, { impl })).toThrow(SEPARATELY);
  });

  test("a class's grading doesn't advise a retry", async () => {
    const folder = folderWith({});
    folderWith(whole, join(folder, "class", "ada"));
    const options = ["--out", join(folder, "out"), "--labs", "1a,3a", "--jobs", "1"];
    const { stdout, stderr } = await raftlab(["grade", join(folder, "class"), ...options]);
    expect(readText(folder, "out", "grades.csv")).toMatch(/^ada,no grade,.*different folders/m);
    expect(stdout + stderr).not.toMatch(/retry/);
  });

  test("the parts of two protocols get no grade", () => {
    expect(collectForLabs(folderWith(whole), ["px-1", "vr-1"]).fault).toMatch(SEPARATELY);
  });

  test.each<[string, Files]>([
    ["1a", withoutRaft],
    ["px-1,3a,3b", withoutRaft],
    ["1a,3a", STARTERS],
    ["1a,2a,3a", whole],
    ["2a,3a", { ...withoutRaft, "starter/raft.ts": STARTERS["starter/raft.ts"] }],
  ])("%s are in one folder", (list, files) => {
    const { problem, fault } = collectForLabs(folderWith(files), list.split(","));
    expect([problem, fault]).toEqual([undefined, undefined]);
  });
});

describe("the protocol of replica.ts", () => {
  const course = currentCourse();
  afterEach(() => useCourse(() => course));

  test("isn't read from comments", () => {
    const folder = folderWith({
      "server.ts": STARTERS["starter/vr/server.ts"],
      "client.ts": STARTERS["starter/vr/client.ts"],
      "replica.ts": `${STARTERS["starter/raft.ts"]}// startViewChange, doViewChange\n`,
    });
    expect(whyProtocolIsUngradable(collectForLabs(folder, ["3a"]).protocol)).toMatch(/Keep the names/);
  });

  test("is the same in a bundle that lacks the protocol's own parts", () => {
    const parts = Object.fromEntries(Object.entries(course.parts).filter(([lab]) => !/^(vr|px)/.test(lab)));
    useCourse(() => ({ ...course, parts }));
    const names = ["server.ts", "client.ts", "replica.ts"];
    const folder = folderWith(Object.fromEntries(names.map((name) => [name, STARTERS[`starter/vr/${name}`]])));
    expect(collectForLabs(folder, ["3a"]).protocol).toBe("vr");
  });
});
