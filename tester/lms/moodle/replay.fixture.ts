/**
 * Replays what a real Moodle 4.5.6 answered to an ordinary teacher, in a course of invented people.
 *
 * recorded.fixture.json has the answers by scene and by {@link keyOf}. Only the site's address was replaced, by `SITE`.
 * A write is answered only if it has exactly the arguments that Moodle took then, and it changes that student's later
 * answers. The recorded pages' names lack the maximum, which was 100.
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
  const isChanged = saved.has(form.get("userid")) && form.get("wsfunction") !== "mod_assign_get_participant";
  const key = [url.pathname, ...words, ...(isChanged ? ["(saved)"] : [])].join(" ");
  if (form.get("wsfunction") === SAVE) saved.add(form.get("userid"));
  return key;
}

export class MoodleReplay {
  server!: Server;
  private readonly recording = JSON.parse(readFileSync(join(__dirname, "recorded.fixture.json"), "utf8")) as Recording;
  private scene: Record<string, number> = {};
  private saved = new Set<unknown>();

  async start(): Promise<void> {
    this.server = await serve((asked) => {
      const isTeacher = (asked.form.get("wstoken") ?? asked.form.get("token")) === TOKEN;
      const key = keyOf(asked, this.saved);
      const index = isTeacher ? this.scene[key] : this.recording.scenes["wrong token"].any;
      if (index === undefined) throw new Error(`Moodle was never asked: ${key}`);
      const answer = this.recording.answers[index].replace(/(?<=raftlab-[\d.]+)(?=-points)/g, "-of-100");
      return { body: answer.replaceAll("SITE", this.server.origin) };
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

  /** Returns the forms with which this scene has saved grades. */
  get saves(): FormData[] {
    return this.server.log.map(({ form }) => form).filter((form) => form.get("wsfunction") === SAVE);
  }
}
