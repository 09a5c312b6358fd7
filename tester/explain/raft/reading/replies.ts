/** Parses a reply's term, its verdict (yes or no), and the last index that a follower claims to have. */
import { groupBy } from "../../../base/group-by";
import type { EventOf, JsonText, TraceEvent } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import { endOf, type RaftReply } from "../message";
import { MOST, type Evidence } from "./evidence";
import { commonest, isInteger, scalarsIn } from "./json";
import type { Messages } from "./messages";
import { IS_NO, LIKE_TERM, NAMES, pathBy } from "./names";

/** A path that no reply has. */
const NONE = "?";

type Answer = EventOf<"answer">;

/** The numbers, strings, booleans and nulls in a reply, by JSON path. */
type Scalars = ReadonlyMap<string, unknown>;

/** The paths of the fields that have unusual names, in the replies to one form of request. */
interface ReplyShape {
  term?: string | undefined;
  verdict?: string | undefined;
}

export class Replies {
  private readonly shapes = new Map<string | undefined, ReplyShape>();
  private readonly texts = new Map<JsonText, Scalars>();
  /**
   * The path at which a follower reports its last matching index. `above` is the reported number minus the real index.
   */
  private readonly upTo: { path: string; above: number } | undefined;

  constructor(
    events: readonly TraceEvent[],
    private readonly messages: Messages,
    evidence: Evidence,
  ) {
    const answers = events.filter((event) => event.kind === "answer").filter(({ call }) => messages.requestOf(call));
    for (const [form, own] of groupBy(answers, ({ call }) => messages.formOf(call)))
      this.shapes.set(form, this.shapeOf(own, evidence));
    this.upTo = this.upToIn(answers.filter(({ call }) => messages.requestOf(call)!.kind === "append"));
  }

  read({ call, reply }: Pick<Answer, "call" | "reply">): RaftReply {
    const scalars = this.scalarsOf(reply);
    const shape = this.shapes.get(this.messages.formOf(call)) ?? {};
    const term = scalars.get(pathBy([...scalars.keys()], NAMES.term) ?? shape.term ?? NONE);
    const yes = scalars.get(pathBy(flagsIn(scalars), NAMES.yes) ?? shape.verdict ?? NONE);
    const kind = this.messages.requestOf(call)?.kind;
    const upTo = (kind === "append" || kind === "heartbeat") && scalars.get(this.upTo?.path ?? NONE);
    return {
      term: isInteger(term) && term >= 0 ? term : undefined,
      yes: typeof yes === "boolean" ? yes : undefined,
      upTo: isInteger(upTo) ? upTo - this.upTo!.above : undefined,
    };
  }

  private scalarsOf(reply: JsonText): Scalars {
    let scalars = this.texts.get(reply);
    if (scalars === undefined) this.texts.set(reply, (scalars = scalarsIn(parseJson(reply))));
    return scalars;
  }

  /**
   * The term is the field that usually holds its server's term. The verdict is the only flag, provided that it is true
   * in the first reply: a fresh server has little reason to refuse.
   */
  private shapeOf(answers: readonly Answer[], evidence: Evidence): ReplyShape {
    const first = this.scalarsOf(answers[0].reply);
    const isTerm = (path: string): boolean =>
      answers.filter(({ reply, n }) => this.scalarsOf(reply).get(path) === evidence.at(n).term).length >=
      MOST * answers.length;
    const flags = flagsIn(first);
    return {
      term: [...first.keys()].find((path) => LIKE_TERM.test(path) && isTerm(path)),
      verdict: flags.length === 1 && first.get(flags[0]) ? flags[0] : undefined,
    };
  }

  /**
   * Finds the field that holds the request's last index when the reply is a yes, and usually something else when it is
   * a no.
   */
  private upToIn(answers: readonly Answer[]): Replies["upTo"] {
    const observed = answers.map((answer) => ({
      scalars: this.scalarsOf(answer.reply),
      isYes: this.read(answer).yes,
      end: endOf(this.messages.requestOf(answer.call))!,
    }));
    const yesses = observed.filter(({ isYes }) => isYes);
    const noes = observed.filter(({ isYes }) => !isYes);
    for (const path of yesses[0]?.scalars.keys() ?? []) {
      const { value: above, share } = commonest(yesses.map(({ scalars, end }) => Number(scalars.get(path)) - end))!;
      if (LIKE_TERM.test(path) || (above !== 0 && above !== 1) || share < MOST) continue;
      const isSame = ({ scalars, end }: (typeof observed)[0]): boolean => scalars.get(path) === end + above;
      const isSeveral = new Set(yesses.filter(isSame).map(({ end }) => end)).size > 1;
      if (isSeveral && noes.filter(isSame).length <= noes.length / 2) return { path, above };
    }
    return undefined;
  }
}

/** Returns the paths of the flags for which true may mean yes. */
function flagsIn(scalars: Scalars): string[] {
  return [...scalars.keys()].filter((path) => typeof scalars.get(path) === "boolean" && !IS_NO.test(path));
}
