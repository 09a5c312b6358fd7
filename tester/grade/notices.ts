/**
 * Collects the messages (notices) that the stages of a grading have for the instructor, and decides which are printed
 * and which warnings go into the class report.
 */
import { listenerFor, emitNotice, type Caution, type Listener, type Notice } from "./listener";

/**
 * What a notice is about. A lasting warning stays in the report until the class is graded again, and any other until
 * the next command. A remark is printed only if the folder's previous command didn't print it too.
 */
const SUBJECTS = {
  /** The options, the tests, and what still needs a decision. */
  grading: { isLasting: true, isRemark: false },
  /** The download, the roster and the times. */
  class: { isLasting: true, isRemark: true },
  /** The tables that each command reads again. */
  tables: { isLasting: false, isRemark: true },
  outcome: { isLasting: false, isRemark: false },
};

export type Subject = keyof typeof SUBJECTS;

/** A stage's result, with the notices that it produced. */
export interface Noticed<T> {
  value: T;
  notices: (Notice & { subject: Subject })[];
}

/** Runs a stage, and returns its value with all the notices that it produced. */
export function collectNotices<T>(subject: Subject, stage: (listener: Listener) => T): Noticed<T> {
  const notices: Noticed<T>["notices"] = [];
  return { value: stage(listenerFor((notice) => void notices.push({ ...notice, subject }))), notices };
}

/** The notices of one command. */
export class NoticeLog {
  readonly lasting: Caution[] = [];
  /** The warnings that stay in the report only until the next command. */
  readonly passing: Caution[] = [];
  /** The keys of its remarks, for the next command. */
  readonly remarks = new Set<string>();
  private readonly old: ReadonlySet<string>;

  /** @param old the remarks of the folder's last command */
  constructor(
    private readonly listener: Listener,
    old: readonly string[] = [],
  ) {
    this.old = new Set(old);
  }

  /** Routes a stage's notices, and returns its value. */
  accept<T>({ value, notices }: Noticed<T>): T {
    for (const notice of notices) this.route(notice, notice.subject);
    return value;
  }

  /** Returns a listener for work that reports as it goes. */
  about(subject: Subject): Listener {
    return listenerFor((notice) => this.route(notice, subject), this.listener);
  }

  private route(notice: Notice, subject: Subject): void {
    const { isLasting, isRemark } = SUBJECTS[subject];
    const { text, details = [], key = text, topic = key } = notice;
    if (notice.isWarning) (isLasting ? this.lasting : this.passing).push([text, ...details]);
    if (!isRemark) return emitNotice(notice, this.listener);
    const isNew = this.remember(key);
    const newDetails = details.filter((detail) => this.remember(`${topic}  ${detail}`));
    if (isNew || newDetails.length > 0) emitNotice({ ...notice, details: newDetails }, this.listener);
  }

  /** @returns whether the remark is new */
  private remember(key: string): boolean {
    this.remarks.add(key);
    return !this.old.has(key);
  }
}
