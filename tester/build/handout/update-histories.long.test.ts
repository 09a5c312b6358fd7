/** Tests that `make update` follows the course, whatever the student and the instructor have done with git. */
import { join } from "node:path";
import { HANDOUT_PACKAGE } from "../../base/kit-root";
import handout11 from "../../released/files/0.11/handout.json";
import { folderWith } from "../course-sources/course.fixture";
import { attempt, cloneOf, commit, read, type } from "./desk.fixture";
import {
  bareCloneOf,
  downloadOf,
  expectUpdated,
  GIT,
  INSTALLER,
  labsUpTo,
  MINE,
  NO_INSTALL,
  release,
  UPDATE,
  writeHandout,
} from "./update.fixture";

const SQUASH = `git reset -q "$(${GIT} commit-tree HEAD^{tree} -m all)"`;
const AMEND = `git reset -q --soft HEAD~ && ${GIT} commit -q --amend -m again`;

/** Returns a course that has a file of its own, which no checksum covers. */
function courseWithDeadline(): string {
  return commit(folderWith({ "deadline.txt": "Monday\n" }, release("2a")));
}

function releaseWithDeadline(last: "2b" | "2c", course: string): void {
  release(last, folderWith({ "deadline.txt": `after ${last}\n` }, course));
}

test.each([
  ["a fork", bareCloneOf],
  ["a copy of a template", (course: string) => bareCloneOf(commit(downloadOf(course)))],
])("%s names the course once, and can pull with a rebase between releases", (_, own) => {
  const course = courseWithDeadline();
  const desk = commit(folderWith(MINE, cloneOf(own(course))));
  releaseWithDeadline("2b", course);
  expect(type(desk, `git config pull.rebase true && git push -q && ${UPDATE}`)).toContain("make update FROM=URL");
  type(desk, `${UPDATE} "${course}" && ${GIT} pull -q`);
  releaseWithDeadline("2c", course);
  type(course, AMEND);
  expect(type(desk, UPDATE)).toContain("New: Lab 2C");
  expectUpdated(desk, course);
});

describe("after one update, the next release arrives if", () => {
  const FUSSY = [
    "git config commit.gpgSign true && git config gpg.program false",
    "echo 'exit 1' | tee .git/hooks/pre-commit .git/hooks/prepare-commit-msg && chmod +x .git/hooks/*",
    "git config core.autocrlf true && printf '2b\\r\\n' > README.md",
  ].join(" && ");
  const term = folderWith({});

  beforeAll(() => {
    const course = courseWithDeadline();
    const desk = commit(folderWith(MINE, cloneOf(course)));
    releaseWithDeadline("2b", course);
    type(desk, `${UPDATE} && git remote set-url origin ../course`);
    releaseWithDeadline("2c", course);
    type(term, `cp -R "${course}" course && cp -R "${desk}" desk`);
  });

  test.each([
    ["she has squashed her history", SQUASH, "true"],
    ["she has rebased the update away", `${GIT} rebase -q`, "true"],
    ["she has undone the update", "git reset -q --hard HEAD~", "true"],
    ["she has committed a conflict's marks", `echo '<<<<<<< HEAD' >> SHA256SUMS && ${GIT} commit -qam oops`, "true"],
    ["she signs without a key, her hooks refuse commits, and her editor writes CRLF", FUSSY, "true"],
    ["the release was amended", "true", AMEND],
    ["both have started over", SQUASH, SQUASH],
    ["the course's branch was renamed", "true", "git branch -m trunk"],
  ])("%s", (_, student, instructor) => {
    const copy = folderWith({});
    const course = join(copy, "course");
    const desk = join(copy, "desk");
    type(copy, `cp -R "${term}/." .`);
    type(course, instructor);
    type(desk, `${student} && ${UPDATE}`);
    expectUpdated(desk, course);
  });
});

test.each([
  ["a shallow clone", (course: string) => `git clone -q --depth 1 "file://${course}" .`],
  ["a download", (course: string) => `git -C "${course}" archive HEAD | tar x && git init -q`],
])("%s can skip a release that changed the tester's name, and a second run changes nothing", (_, get) => {
  const course = courseWithDeadline();
  const desk = folderWith({});
  type(desk, get(course));
  folderWith(MINE, desk);
  releaseWithDeadline("2b", course);
  releaseWithDeadline("2c", course);
  type(course, `git mv raftlab-1.0.0.tgz raftlab-2.0.0.tgz && ${GIT} commit -qm newer`);
  type(desk, `${UPDATE} "${course}"`);
  const head = type(desk, "git rev-parse HEAD");
  expect(type(desk, UPDATE)).toMatch(/^Nothing is new/);
  expect(type(desk, "git rev-parse HEAD")).toBe(head);
  expectUpdated(desk, course);
});

test("an amended release arrives even if its checksums are the same", () => {
  const course = commit(folderWith({ "deadline.txt": "Monday\n" }, writeHandout({ ...INSTALLER, ...labsUpTo("2a") })));
  const desks = [cloneOf(course), commit(downloadOf(course))].map((desk) => commit(folderWith(MINE, desk)));
  type(course, `echo Friday > deadline.txt && ${GIT} commit -qa --amend -m again`);
  for (const desk of desks) {
    type(desk, `${UPDATE} "${course}"`);
    expectUpdated(desk, course);
  }
});

test("if an amend removes a file that has no checksum, that commit could be hers, so nothing of it is lost", () => {
  const course = commit(folderWith({ "deadline.txt": "Monday\n", "extra.txt": "extra\n" }, release("2a")));
  const desk = commit(folderWith(MINE, cloneOf(course)));
  type(course, `echo Friday > deadline.txt && rm extra.txt && ${GIT} commit -qa --amend -m again`);
  type(desk, UPDATE);
  const texts = ["extra.txt", "deadline.txt", "deadline.txt.new"].map((path) => read(desk, path));
  expect(texts).toEqual(["extra\n", "Monday\n", "Friday\n"]);
});

test("a file that an amended release adds arrives, and one that she has deleted stays away", () => {
  const course = courseWithDeadline();
  const desk = commit(folderWith(MINE, cloneOf(course)));
  release("2b", course);
  type(desk, `${UPDATE} && git rm -q deadline.txt && ${GIT} commit -qm "no deadline"`);
  type(folderWith({ "news.txt": "news\n" }, course), `git add . && ${GIT} commit -q --amend -m again`);
  expect(type(desk, `${UPDATE} "${course}"`)).toContain("Updated from");
  expect(type(desk, "git ls-files news.txt deadline.txt")).toBe("news.txt\n");
  expect(type(desk, UPDATE)).not.toContain("your own fork");
});

test("her edit of the instructor's file stays, although she has squashed it into the release", () => {
  const course = courseWithDeadline();
  const desk = commit(folderWith({ ...MINE, "deadline.txt": "my extension\n" }, downloadOf(course)));
  releaseWithDeadline("2b", course);
  type(course, SQUASH);
  expect(type(desk, `${UPDATE} "${course}"`)).toContain("deadline.txt.new");
  expect(read(desk, "deadline.txt")).toBe("my extension\n");
});

test("a release that the course takes back with a forced push goes away", () => {
  const course = release("2b", release("2a"));
  const desk = commit(folderWith(MINE, cloneOf(course)));
  type(course, "git reset -q --hard HEAD~");
  type(desk, UPDATE);
  expectUpdated(desk, course);
});

test("a course without a default branch is found", () => {
  const course = release("2a");
  const desk = commit(folderWith(MINE, downloadOf(course)));
  const hosted = bareCloneOf(release("2b", course));
  type(hosted, "git symbolic-ref HEAD refs/heads/gone");
  type(desk, `${UPDATE} "${hosted}"`);
  expectUpdated(desk, course);
});

test("her own fork neither takes a release away, nor passes her work off as the course's", () => {
  const course = release("2a");
  const own = { ...MINE, "starter/log.ts": "my log\n", "notes.txt": "my notes\n" };
  const desk = commit(folderWith(own, cloneOf(bareCloneOf(course))));
  release("2b", course);
  type(desk, `git push -q && ${GIT} pull -q --no-rebase --no-edit "${course}"`);
  expect(type(desk, UPDATE)).toMatch(/^Nothing is new/);
  release("2c", course);
  type(course, SQUASH);
  type(desk, `git push -q && git remote set-url origin "${course}" && ${UPDATE}`);
  expect(Object.keys(own).map((path) => read(desk, path))).toEqual(Object.values(own));
  expectUpdated(desk, course);
});

test("files that a merge left at an older release are repaired, although nothing is new", () => {
  const course = release("2a");
  const desk = commit(folderWith(MINE, cloneOf(course)));
  release("2b", course);
  type(desk, `${GIT} pull -q --no-rebase --no-edit && git restore -s HEAD~ README.md raftlab-1.0.0.tgz`);
  type(commit(desk), UPDATE);
  expectUpdated(desk, course);
});

test("after an update, git pull has nothing to do in a clone of the course", () => {
  const course = release("2a");
  const desk = commit(folderWith(MINE, cloneOf(course)));
  release("2b", course);
  expect(type(desk, `${UPDATE} && git pull`)).toContain("Already up to date.");
});

describe("partners who update separately", () => {
  const PULL = `${GIT} pull -q --no-rebase --no-edit`;
  const templateOf = (course: string): string => bareCloneOf(commit(downloadOf(course)));

  /** Ada updates to Lab 2B and pushes. Then the course moves on, and Bob updates without having pulled. */
  function partners(course: string, shared: string, moveOn: () => unknown): { ada: string; bob: string } {
    const ada = folderWith({ "starter/ada.ts": "ada" }, cloneOf(shared));
    const bob = folderWith(MINE, cloneOf(shared));
    releaseWithDeadline("2b", course);
    type(ada, `${UPDATE} "${course}" && git push -q`);
    moveOn();
    type(bob, `${UPDATE} "${course}"`);
    return { ada, bob };
  }

  test.each([bareCloneOf, templateOf])("can pull, if only a note was added in between: %p", (own) => {
    const course = courseWithDeadline();
    const { bob } = partners(course, own(course), () => commit(folderWith({ "notes.txt": "a\n" }, course)));
    type(bob, PULL);
    releaseWithDeadline("2c", folderWith({ "notes.txt": "b\n" }, course));
    type(bob, UPDATE);
    expectUpdated(bob, course);
  });

  test.each([
    ["a copy of a template", templateOf, "true"],
    ["a fork, across an amended release", bareCloneOf, AMEND],
  ])("get two releases merged by the next update, in %s", (_, own, rewrite) => {
    const course = courseWithDeadline();
    const { ada, bob } = partners(course, own(course), () => type(release("2c", course), rewrite));
    expect(attempt(bob, PULL).text).toContain("CONFLICT");
    folderWith({ "README.md": "typed during the conflict\n" }, bob);
    expect(type(bob, UPDATE)).toContain("Finished your merge");
    expect(type(bob, "git log -p README.md")).toContain("typed during the conflict");
    type(bob, "git push -q");
    type(ada, PULL);
    for (const desk of [ada, bob]) expectUpdated(desk, course);
    expect(read(bob, "starter/ada.ts")).toBe("ada");
  });

  test("lose no edit that git has set aside, and change nothing while the course can't be reached", () => {
    const course = courseWithDeadline();
    const { bob } = partners(course, templateOf(course), () => release("2c", course));
    attempt(folderWith({ "starter/raft.ts": "not committed\n" }, bob), `${PULL} --autostash`);
    const before = type(bob, "git rev-parse HEAD");
    expect([attempt(bob, `${UPDATE} nowhere`).status, type(bob, "git rev-parse HEAD")]).toEqual([1, before]);
    type(bob, UPDATE);
    expect(read(bob, "starter/raft.ts")).toBe("not committed\n");
  });

  test("get out of a rebase with the commands that the update names", () => {
    const course = courseWithDeadline();
    const { bob } = partners(course, templateOf(course), () => release("2c", course));
    const commands = attempt(bob, `${GIT} pull -q --rebase 2>&-; ${UPDATE}`).text.match(/(?<=^ {2}git) .+$/gm);
    for (const command of commands!) attempt(bob, `${GIT}${command}`);
    type(bob, `${UPDATE} && git push -q`);
    expectUpdated(bob, course);
  });

  test("can update, although their installers conflict", () => {
    const course = courseWithDeadline();
    const shared = templateOf(course);
    const ada = cloneOf(shared);
    const bob = folderWith(MINE, cloneOf(shared));
    const version = (text: string) => ({ [`${HANDOUT_PACKAGE}/package.json`]: `{ "version": "${text}" }` });
    type(ada, `${UPDATE} "${release("2b", course, version("1.0.1"))}" && git push -q`);
    type(bob, `${UPDATE} "${release("2c", course, version("1.0.2"))}" && ! ${PULL} && ${UPDATE}`);
    expectUpdated(bob, course);
  });

  test("must decide about a new file in a folder that the other has renamed", () => {
    const shared = bareCloneOf(commit(folderWith({ "starter/lib/log.ts": "log\n" }, release("2a"))));
    const ada = cloneOf(shared);
    const bob = cloneOf(shared);
    type(ada, `git mv starter/lib starter/util && ${GIT} commit -qm move && git push -q`);
    commit(folderWith({ "starter/lib/timer.ts": "timer\n" }, bob));
    expect(attempt(bob, `${PULL}; ${UPDATE}`).text).toContain("git has marked conflicts in starter/util/timer.ts.");
  });

  test("resolve only the conflicts in their own work", () => {
    const course = courseWithDeadline();
    const { ada, bob } = partners(course, templateOf(course), () => release("2c", course));
    type(commit(folderWith({ "starter/raft.ts": "her work\n" }, ada)), "git push -q");
    expect(attempt(bob, `${PULL}; ${UPDATE}`).text).toContain("git has marked conflicts in starter/raft.ts.\n");
    type(folderWith(MINE, bob), `git add starter && ${UPDATE} && git push -q`);
    expectUpdated(bob, course);
  });
});

test("if the updater of 0.11 stops in a merge, the next run ends it", () => {
  const files = Object.entries(handout11).filter(([path]) => path.startsWith(`${HANDOUT_PACKAGE}/`));
  const old = { ...Object.fromEntries(files), ...NO_INSTALL };
  const course = commit(writeHandout({ ...old, ...labsUpTo("2a") }));
  commit(writeHandout({ ...old, ...labsUpTo("2b") }, course));
  const desk = commit(folderWith(MINE, cloneOf(course)));
  type(release("2c", course), AMEND);
  expect(attempt(desk, UPDATE).text).toContain("conflicts in SHA256SUMS");
  type(desk, UPDATE);
  expectUpdated(desk, course);
});
