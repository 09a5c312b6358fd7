/** The runner for Node: it keeps child processes, and decides what a run that took too much or had no answer comes to. */
import pLimit from "p-limit";
import type { Program } from "../../engine/realm/program";
import { kitRoot } from "../../base/kit-root";
import { Positions } from "../../engine/realm/source-map";
import { languageOf } from "../../submission/languages";
import { CONTROL_REQUEST } from "../control/scenario";
import { GivenUp, KitFault } from "../../base/fault";
import type { Mode, RunReply, RunRequest } from "./child-messages";
import { brokenDownOutcome, runawayOutcome, unknownOutcome, unloadableOutcome } from "./runaway";
import { UNCONFINED, type Confinement } from "../sandbox/sandbox";
import { ChildRunner, type Ending } from "./child-runner";
import type { SpareChildren } from "./spare-children";
import type { Runner } from "../runner";

/** A run took too much, and its child is gone. */
type Excessive = Extract<Ending, { kind: "cpu" | "memory" }>;

/** A run has no answer. */
type Failed = Extract<Ending, { kind: "fault" | "died" | "killed" }>;

function isFailed(ending: Ending): ending is Failed {
  return ending.kind === "fault" || ending.kind === "died" || ending.kind === "killed";
}

function isExcessive(ending: Ending): ending is Excessive {
  return ending.kind === "cpu" || ending.kind === "memory";
}

function withoutFollowUps(request: RunRequest): RunRequest {
  return { ...request, followsUp: undefined };
}

/** Returns the request for just the run that was under way at an ending. */
function runOf(request: RunRequest, { followUp }: Ending): RunRequest {
  return withoutFollowUps({ ...request, edits: followUp?.edits ?? request.edits });
}

/** Marks the reply as a follow-up's, if the ending came in one. */
function endedIn({ followUp }: Ending, reply: RunReply): RunReply {
  return followUp === undefined ? reply : { ...reply, outcome: { ...reply.outcome, followUps: followUp.number } };
}

/** Runs one submission in up to `jobs` children, which live from run to run. */
export class Pool implements Runner {
  private readonly limit: pLimit.Limit;
  private readonly positions: Positions;
  private idle: ChildRunner[] = [];
  private readonly all = new Set<ChildRunner>();
  private hasClosed = false;
  /** Whether the run that ended last took too much, also alone: the next one most likely does, too. */
  private ranAway = false;

  /** `jobs` is the number of children at a time, or the turns of another pool, to be shared with it. */
  constructor(
    private readonly program: Program,
    jobs: number | pLimit.Limit,
    private readonly confinement: Confinement = UNCONFINED,
    /** The folder of a built kit. */
    private readonly kit: string = kitRoot(),
    /** Where children wait between runs, if they are to outlive this pool. */
    private readonly spare?: SpareChildren,
  ) {
    this.limit = typeof jobs === "number" ? pLimit(jobs) : jobs;
    this.positions = new Positions(program.map);
  }

  beside(): Pool {
    return new Pool(this.program, this.limit, this.confinement, this.kit, this.spare);
  }

  run(request: RunRequest, begins?: () => void): Promise<RunReply> {
    return this.limit(async () => {
      if (this.hasClosed) throw new GivenUp();
      begins?.();
      return this.judge({ ...request, protocol: this.program.protocol });
    });
  }

  /** It takes no more runs. */
  get isClosed(): boolean {
    return this.hasClosed;
  }

  /** Ends the idle children that hold more memory than this. Later runs get new ones. */
  dismissAbove(residentMb: number): void {
    const large = this.idle.filter(({ keptMb }) => keptMb > residentMb);
    this.idle = this.idle.filter((runner) => !large.includes(runner));
    for (const runner of large) this.dismiss(runner);
  }

  /** Ends all children. What was under way is given up. */
  close(): void {
    this.hasClosed = true;
    for (const runner of this.all) runner.stop();
    this.all.clear();
  }

  private async judge(request: RunRequest): Promise<RunReply> {
    if (this.ranAway) {
      const first = await this.alone(withoutFollowUps(request));
      if (!request.followsUp || first.outcome.verdict !== "pass") return first;
    }
    const ending = await this.attempt(request);
    return isExcessive(ending) ? this.repeatAlone(request, ending) : this.replyOf(request, ending);
  }

  /** Repeats the one run that took too much: the requested run, or the audit or walk that followed it. */
  private async repeatAlone(request: RunRequest, ending: Excessive, failed?: Failed): Promise<RunReply> {
    return endedIn(ending, await this.alone(runOf(request, ending), ending, failed));
  }

  /** What came of a run that didn't take too much. */
  private async replyOf(request: RunRequest, ending: Exclude<Ending, Excessive>): Promise<RunReply> {
    switch (ending.kind) {
      case "reply":
        return ending.reply;
      case "unloadable":
        return { outcome: unloadableOutcome(request, ending.text) };
      case "stopped":
        throw new GivenUp();
      default:
        return this.retry(request, ending);
    }
  }

  private async attempt(request: RunRequest): Promise<Ending> {
    const runner = this.idle.pop() ?? this.spare?.take(this.program) ?? this.hire("plain");
    this.all.add(runner);
    const ending = await runner.run(request);
    if (runner.isFit && ending.kind === "reply") this.rest(runner);
    else this.dismiss(runner);
    return ending;
  }

  private rest(runner: ChildRunner): void {
    if (this.spare === undefined) return void this.idle.push(runner);
    this.all.delete(runner);
    this.spare.put(runner);
  }

  private async once(request: RunRequest, mode: Mode): Promise<Ending> {
    const runner = this.hire(mode);
    const ending = await runner.run(request);
    this.dismiss(runner);
    return ending;
  }

  /**
   * A run in a fresh child that has nothing else to do and is watched: one that has taken too much `before`, or that
   * comes after one that did so twice, and then isn't tried unwatched first. `failed` is an attempt without an answer that
   * came before: a second one is the last.
   */
  private async alone(request: RunRequest, before?: Excessive, failed?: Failed): Promise<RunReply> {
    const { sandbox, limits } = this.confinement;
    const language = languageOf(this.program);
    const ending = await this.once(
      request,
      sandbox.kind === "none" && language === undefined ? "watched" : "announced",
    );
    this.ranAway = isExcessive(ending);
    if (isExcessive(ending)) {
      const outcome = runawayOutcome(request, ending.kind, ending.sighting, this.positions, limits, language);
      return { outcome: { ...outcome, cpuMs: (before?.cpuMs ?? 0) + ending.cpuMs } };
    }
    if (failed !== undefined && isFailed(ending)) return this.withoutAnswer(request, failed, ending);
    const reply = await this.replyOf(request, ending);
    // A run is a pure function: when the repetition finds a law broken, it is broken.
    if (before === undefined || reply.outcome.verdict !== "pass") return reply;
    return { outcome: unknownOutcome(before.kind, reply.outcome, language) };
  }

  /** No answer came: tried once more. */
  private async retry(request: RunRequest, before: Failed): Promise<RunReply> {
    const ending = await this.once(request, "plain");
    if (isExcessive(ending)) return this.repeatAlone(request, ending, before);
    return isFailed(ending) ? this.withoutAnswer(request, before, ending) : this.replyOf(request, ending);
  }

  /** Two attempts had no answer: the kit's fault, the machine's, or the submission's. */
  private async withoutAnswer(request: RunRequest, ...failed: readonly [Failed, Failed]): Promise<RunReply> {
    for (const each of failed) if (each.kind === "fault") throw new KitFault(each.text);
    const [before, last] = failed.map((each) => (each as Exclude<Failed, { kind: "fault" }>).how);
    const isOwn = failed.every(({ kind }) => kind === "died") && (await this.works());
    if (this.hasClosed) throw new GivenUp();
    if (isOwn) return endedIn(failed[1], { outcome: brokenDownOutcome(runOf(request, failed[1]), last) });
    throw new KitFault(`its process ended twice without an answer (${before})`);
  }

  /** Whether a child does a whole run here without the submission's code: then it was that code that broke the others. */
  private async works(): Promise<boolean> {
    const runner = this.hire("plain", { ...this.program, script: "" });
    const { kind } = await runner.run(CONTROL_REQUEST);
    this.dismiss(runner);
    return kind === "reply";
  }

  private hire(mode: Mode, program = this.program): ChildRunner {
    if (this.hasClosed) throw new GivenUp();
    const runner = new ChildRunner(program, mode, { kit: this.kit, confinement: this.confinement });
    this.all.add(runner);
    return runner;
  }

  private dismiss(runner: ChildRunner): void {
    runner.stop();
    this.all.delete(runner);
  }
}
