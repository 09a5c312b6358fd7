/**
 * Replays what a real Moodle 4.5.6 answered to an ordinary teacher, in a course of invented people.
 *
 * recorded.fixture.json has the answers by scene and by {@link keyOf}. Only the site's address was replaced, by `SITE`.
 * A write is answered only if it has exactly the arguments that Moodle took then, and it changes that student's later
 * answers. A save without a page wasn't recorded, so after one the answers are those later ones, without the page. The
 * recorded pages' names lack the maximum, which was 100.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { serve, type Asked, type Server } from "../server.fixture";
import { TOKEN } from "../session.fixture";

interface Recording {
  /** The number in each assignment's address. */
  assignments: Record<string, number>;
  /** The index of each answer in `answers`. */
  scenes: Record<string, Record<string, number>>;
  answers: string[];
}

export const SAVE = "mod_assign_save_grade";

/** @param saved the users whose grade the scene has saved so far, which this updates */
function keyOf({ url, form }: Asked, saved: Set<unknown>): string {
  const fields = [...form].filter(([name]) => !/token|^moodlews/.test(name));
  const words = fields.map(
    ([name, value]) => `${name}=${typeof value === "string" ? value : value.name.replace("-of-100", "")}`,
  );
  const isChanged =
    saved.has(form.get("userid")) && !isSave(form) && form.get("wsfunction") !== "mod_assign_get_participant";
  const key = [url.pathname, ...words, ...(isChanged ? ["(saved)"] : [])].join(" ");
  if (isSave(form)) saved.add(form.get("userid"));
  return key;
}

/** The draft area that has no page. */
const WITHOUT_PAGE = 1;

function isSave(form: FormData): boolean {
  return form.get("wsfunction") === SAVE;
}

function hasPage(form: FormData): boolean {
  return form.get("plugindata[files_filemanager]") !== String(WITHOUT_PAGE);
}

/** Leaves out the pages among an answer's files. */
function withoutPages(answer: string): string {
  const isPage = (each: { filename?: string } | null): boolean => each?.filename?.startsWith("raftlab-") === true;
  const json: unknown = JSON.parse(answer, (_, value: unknown) =>
    Array.isArray(value) ? value.filter((each) => !isPage(each)) : value,
  );
  return JSON.stringify(json);
}

export class MoodleReplay {
  server!: Server;
  private readonly recording = JSON.parse(readFileSync(join(__dirname, "recorded.fixture.json"), "utf8")) as Recording;
  private scene: Record<string, number> = {};
  private saved = new Set<unknown>();
  private readonly withoutPage = new Set<unknown>();

  async start(): Promise<void> {
    this.server = await serve((asked) => {
      const isTeacher = (asked.form.get("wstoken") ?? asked.form.get("token")) === TOKEN;
      const key = keyOf(asked, this.saved);
      const user = asked.form.get("userid");
      if (key.includes("core_files_get_unused_draft_itemid")) return { json: { itemid: WITHOUT_PAGE } };
      if (/upload.php itemid=0 .*file_1=(?!raftlab-)/.test(key)) return { json: [{ itemid: WITHOUT_PAGE }] };
      if (isSave(asked.form)) this.withoutPage[hasPage(asked.form) ? "delete" : "add"](user);
      if (isSave(asked.form) && !hasPage(asked.form)) return { body: "null" };
      const index = isTeacher ? this.scene[key] : this.recording.scenes["wrong token"].any;
      if (index === undefined) throw new Error(`Moodle was never asked: ${key}`);
      const answer = this.recording.answers[index].replace(/(?<=raftlab-[\d.]+)(?=-points)/g, "-of-100");
      const body = answer.replaceAll("SITE", this.server.origin);
      return { body: this.withoutPage.has(user) ? withoutPages(body) : body };
    });
  }

  /** Returns the address of the assignment whose name the scene starts with. */
  play(scene: string): string {
    // What a later scene wasn't asked is as in the first.
    this.scene = { ...this.recording.scenes[scene.replace(/:.*/, ": first")], ...this.recording.scenes[scene] };
    this.saved = new Set();
    this.server.log.length = 0;
    return `${this.server.origin}/mod/assign/view.php?id=${this.recording.assignments[scene.split(":")[0]]}`;
  }

  /** Returns the forms with which this scene has saved grades with their pages. */
  get saves(): FormData[] {
    return this.server.log.map(({ form }) => form).filter((form) => isSave(form) && hasPage(form));
  }
}
