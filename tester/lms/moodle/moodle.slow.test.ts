import { readFileSync } from "node:fs";
import { join } from "node:path";
import { withService } from "../open-service";
import { NO_INTERFERENCE } from "../server.fixture";
import { classIn, download, inWords, readSettings, resultsOf, scratchFolders, TOKEN, upload } from "../session.fixture";
import { MoodleReplay, SAVE } from "./replay.fixture";

const moodle = new MoodleReplay();
const newFolder = scratchFolders();
beforeAll(() => moodle.start());
afterEach(() => (moodle.server.interfere = NO_INTERFERENCE));
afterAll(() => moodle.server.close());

async function downloaded(scene: string): Promise<{ url: string; out: string }> {
  const place = { url: moodle.play(scene), out: newFolder() };
  await download(place.url, place.out);
  return place;
}

describe("an assignment for single students", () => {
  const POINTS = { ada: 100, jose: 27.5, ming: 90, sean: 100, dana: 0, rita: 27 };
  let out: string;
  beforeEach(async () => ({ out } = await downloaded("plain: first")));

  test("the download has the files, the times, and each student's deadline", () => {
    const { students, submissions, maximum } = classIn(out);
    expect(maximum).toBe(100);
    expect(readFileSync(join(out, "ming/raft.ts"), "utf8")).toBe("// by ming\n");
    expect(submissions.find(({ folder }) => folder === "ming")?.submitted).toBe("2026-12-19T06:59:00.000Z");
    expect(Object.fromEntries(students.map(({ name, due }) => [name, due]))).toMatchObject({
      "明 李": "2026-12-19T04:59:00.000Z",
      "Olga Petrova": "2026-12-21T04:59:00.000Z",
      "Seán O'Brien": "2026-12-22T04:59:00.000Z",
    });
  });

  test("an upload saves each grade, and keeps a grader's comment and file", async () => {
    const { plan, outcomes } = await upload(moodle.play("plain: first"), resultsOf(out, POINTS));
    expect(outcomes.map(({ kind }) => kind)).toEqual(Array(6).fill("same"));
    expect(inWords(plan)).toMatchObject({
      nora: "no submission",
      remy: "has no grade yet",
    });
    const ofDana = moodle.saves.find((form) => form.get("grade") === "0")!;
    expect(ofDana.get("plugindata[assignfeedbackcomments_editor][text]")).toBe(
      "<p>Nice &amp; tidy. <b>See me.</b></p>",
    );
    expect(moodle.server.log.some(({ body }) => body.includes("A grader's notes"))).toBe(true);
    expect(moodle.server.log.filter(({ url }) => url.href.includes(TOKEN))).toEqual([]);
  });

  test("a save whose answer is lost isn't repeated", async () => {
    moodle.server.interfere = async ({ form }, handle) => {
      const answer = await handle();
      return form.get("wsfunction") === SAVE ? undefined : answer;
    };
    const { outcomes } = await upload(moodle.play("plain: first"), resultsOf(out, POINTS));
    expect(outcomes.map(({ kind }) => kind)).toEqual(Array(6).fill("same"));
    expect(moodle.saves).toHaveLength(6);
  });

  test("a second upload writes nothing", async () => {
    await upload(moodle.play("plain: again"), resultsOf(out, POINTS));
    expect(moodle.saves).toEqual([]);
  });

  test("a regrade leaves alone a resubmission, a grade changed by hand and an overridden one", async () => {
    const regraded = resultsOf(out, { ...POINTS, ada: 95, jose: 30, ming: 80, rita: 30 });
    const { plan } = await upload(moodle.play("plain: changed"), regraded, { replace: ["ada"] });
    expect(moodle.saves.map((form) => form.get("grade"))).toEqual(["95"]);
    expect(inWords(plan)).toMatchObject({
      rita: "has submitted since the download, and keeps 27",
      jose: "needs consent: person",
      ming: "doesn't get 80: the gradebook has locked or overridden the grade at 70",
    });
  });
});

test("a team has one folder, and the default group's work is nobody's", async () => {
  const { url, out } = await downloaded("teams: first");
  const { students, submissions } = classIn(out);
  expect(submissions.map(({ folder }) => folder).sort()).toEqual(["default-group", "evariste-co", "red", "team-1"]);
  expect(students.filter(({ folder }) => folder === "evariste-co").map(({ team }) => team)).toEqual(
    Array(2).fill("Évariste & co"),
  );
  expect(students.filter(({ folder }) => folder === "default-group")).toEqual([]);
  const { outcomes } = await upload(url, resultsOf(out, { red: 100, "team-1": 43, "evariste-co": 90 }));
  expect(outcomes.map(({ cell }) => cell.counted).sort()).toEqual([100, 100, 43, 43, 90, 90]);
});

test("an anonymous student has no name in the download", async () => {
  const { out } = await downloaded("blind: first");
  expect(JSON.stringify(classIn(out))).toContain("participant-46");
  expect(JSON.stringify(classIn(out))).not.toMatch(/Lovelace|@|moodle-/);
});

test("an attempt that Moodle has opened is no new submission, and a regrade doesn't use it up", async () => {
  const { url, out } = await downloaded("auto: first");
  expect((await readSettings(url)).cautions).toEqual([expect.stringContaining("next attempt")]);
  expect(inWords((await upload(url, resultsOf(out, { ada: 100 }))).outcomes)).toEqual({ ada: "same" });
  expect((await download(moodle.play("auto: regrade"), out)).fetched).toEqual([]);
  const { plan } = await upload(url, resultsOf(out, { ada: 90 }));
  expect(inWords(plan).ada).toContain("would cost an unused attempt");
  expect(moodle.saves).toEqual([]);
});

test("each setting that rules out an upload gets a sentence", async () => {
  const { obstacles } = await readSettings(moodle.play("teams: unsupported"));
  const topics = ["no scale", "Feedback files", "attempt of her team"];
  expect(obstacles).toEqual(topics.map((topic): unknown => expect.stringContaining(topic)));
});

test("a wrong token, which Moodle reports with status 200, gets one sentence", async () => {
  const opening = withService(moodle.play("plain: first"), { token: "wrong" }, () => Promise.resolve());
  await expect(opening).rejects.toThrow(/doesn't accept the token in RAFTLAB_ACCESS_TOKEN: "Invalid token/);
});
