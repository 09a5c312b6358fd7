import { attempt, cloneOf, commit, type } from "../../../build/handout/desk.fixture";
import { builtPath } from "../../../base/outputs";
import { kitRoot } from "../../../base/kit-root";
import { readText } from "../../../base/read-text";
import { folderWith } from "../../../build/course-sources/course.fixture";

const GIT = "git -c user.name=A -c user.email=a@example.com";
const SUBMIT = `node "${kitRoot()}/${builtPath("cli.js")}" submit-check 2a --impl starter --push`;

test("a commit is checked and pushed, also after an amendment, but never over a partner's", () => {
  const server = folderWith({});
  const first = commit(folderWith({ "starter/raft.ts": readText(kitRoot(), "starter/raft.ts") }));
  type(server, `git clone -q --bare "${first}" .`);
  const ann = cloneOf(server);
  const bob = cloneOf(server);
  const submitted = () => type(server, "git log -1 --format=%s submit/2a").trim();

  type(ann, `${GIT} commit -q --allow-empty -m one && ${SUBMIT} && ${GIT} commit -q --amend --allow-empty -m two`);
  expect(attempt(ann, `echo x > starter/notes.md && ${SUBMIT}`)).toEqual({
    status: 1,
    text: expect.stringMatching(/Submitted commit \w+ \(two\).*uncommitted changes.*starter\/notes\.md/s),
  });

  expect(type(ann, `mv starter/notes.md hints.json && ${SUBMIT}`)).toMatch(
    /hints\.json\.\s+None\s+of\s+them\s+is\s+in\s+starter\./,
  );

  type(bob, "git fetch -q && git checkout -q submit/2a && git checkout -q -");
  expect(attempt(bob, SUBMIT).text).toMatch(/Nothing was submitted.*git pull --no-rebase origin submit\/2a/s);

  type(
    ann,
    `echo "const n: number = '';" >> starter/raft.ts && ${GIT} commit -qam three && git checkout HEAD~ starter`,
  );
  expect(attempt(ann, SUBMIT).text).toContain("your last commit can't be graded");
  expect(submitted()).toBe("two");
});
