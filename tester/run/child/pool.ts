/**
 * A pool of child processes that execute one submission's runs. It also decides the outcome of a run that exceeds a
 * limit or gets no reply. A request may include follow-ups: extra runs (audits and walks) that the child plays if the
 * requested run passes.
 *
 * For speed, servers normally get shared realms, which live in one frozen JavaScript context instead of a fresh one
 * each. A run that exceeds a limit is repeated in a fresh process, with fresh realms. It fails if it exceeds the limit
 * again. Once is enough if another run has just failed that way. If the repeat passes, the shared realms may have been
 * the cause, so the seed starts over without them. If it is then stopped once and passes once, its verdict is
 * `unknown`.
 *
 * A hung process is a problem of the machine. If a child has work but uses no CPU time for a minute, the parent kills
 * it and repeats the run. A second hang is an internal error, and not a failure.
 */
import pLimit, { type LimitFunction } from "p-limit";
import type { Program } from "../../engine/runtime/program";
import { hasStalls, parseEdits } from "../../engine/trace/edit";
import { kitRoot } from "../../base/kit-root";
import { Positions } from "../../engine/runtime/source-map";
import { languageOf } from "../../submission/languages";
import { tokenOf } from "../../course/token";
import { familyOf } from "../../extra-runs/family";
import { isFailure, passesCheckedLaws } from "../../score/run";
import { withUnfinishedAudit } from "../warnings";
import { CONTROL_REQUEST } from "../control/scenario";
import { GivenUp, KitError } from "../../base/fault";
import type { Mode, RunReply, RunRequest } from "./child-messages";
import {
  makeCrashedOutcome,
  isEndedFromOutside,
  makeRunawayOutcome,
  makeUnfinishedOutcome,
  makeUnknownOutcome,
  makeUnloadableOutcome,
} from "./runaway";
import { defaultConfinement, type Confinement } from "../sandbox/sandbox";
import { ChildRunner, type ChildEnding } from "./child-runner";
import { takeChild, type SpareChildren } from "./spare-children";
import type { Wait } from "./long-wait";
import { isHarmless } from "../outcome";
import type { Runner } from "../runner";
import { worstOf } from "../worst";

type LimitEnding = Extract<ChildEnding, { kind: "cpu" | "memory" }>;

/** A run that got no reply. */
type NoReply = Extract<ChildEnding, { kind: "fault" | "died" | "killed" }>;

function isNoReply(ending: ChildEnding): ending is NoReply {
  return ending.kind === "fault" || ending.kind === "died" || ending.kind === "killed";
}

function isOverLimit(ending: ChildEnding): ending is LimitEnding {
  return ending.kind === "cpu" || ending.kind === "memory";
}

function withoutFollowUps(request: RunRequest): RunRequest {
  return { ...request, followUpPlan: undefined };
}

/** Returns a request that repeats only the run that was executing when the original request ended. */
function requestForEndedRun(request: RunRequest, { followUp }: ChildEnding): RunRequest {
  return withoutFollowUps({ ...request, edits: followUp?.edits ?? request.edits });
}

/**
 * Whether a request ended during its audit with stalls (delays of single threads). That is the last follow-up, so all
 * others have passed. An exceeded limit or a crashed process then proves nothing, since a correct thread may spin while
 * it waits for a stalled one.
 */
function wasStalling({ edits }: RunRequest, { followUp }: ChildEnding): boolean {
  return parseEdits(followUp?.edits ?? "").some(hasStalls) && !parseEdits(edits).some(hasStalls);
}

/**
 * If the request ended during a follow-up, records in the outcome that follow-up's number, and the family of faults
 * (crashes, outages, ...) that it counts against.
 */
function withEndedFollowUp({ followUp }: ChildEnding, reply: RunReply): RunReply {
  if (followUp === undefined) return reply;
  const failed = isFailure(reply.outcome) && { failedFamilies: [familyOf(followUp.edits)] };
  return { ...reply, outcome: { ...reply.outcome, followUps: followUp.number, ...failed } };
}

/** Returns the worse of a killed follow-up and those before it, with the families of both. */
function mergeWithEarlier(killed: RunReply, earlier: RunReply): RunReply {
  const failed = [earlier, killed].filter(({ outcome }) => outcome.verdict !== "pass");
  const families = failed.flatMap(({ outcome }) => outcome.failedFamilies ?? []);
  const worst = worstOf(failed) ?? killed;
  return { ...worst, outcome: { ...worst.outcome, failedFamilies: [...new Set(families)] } };
}

/** Runs one submission in up to `jobs` child processes, which are reused between runs. */
export class Pool implements Runner {
  private readonly limit: LimitFunction;
  private readonly positions: Positions;
  private readonly idle: ChildRunner[] = [];
  private readonly all = new Set<ChildRunner>();
  /**
   * A child caches a passing run until its follow-ups are requested. This maps the run's token (its unique name) to
   * that child.
   */
  private readonly childByHeldRun = new Map<string, ChildRunner>();
  private siblings: Pool[] = [];
  isClosed = false;
  /** Whether the last run exceeded a limit even in a fresh child. If so, the next one probably will too. */
  private lastWasOverLimit = false;
  /** Whether runs use shared realms. This ends with the first failure that fresh ones don't repeat. */
  isShared: boolean;
  private hasSharedResults = false;

  /** @param jobs the number of parallel children, or another pool's limiter to share */
  constructor(
    private readonly program: Program,
    jobs: number | LimitFunction,
    private readonly confinement: Confinement = defaultConfinement(),
    private readonly kit: string = kitRoot(),
    /** Holds idle children that should outlive this pool. */
    private readonly spare?: SpareChildren,
  ) {
    this.limit = typeof jobs === "number" ? pLimit(jobs) : jobs;
    this.positions = new Positions(program.map);
    this.isShared = languageOf(program) === undefined;
  }

  /** Whether some results come from shared realms, although the program has turned out to need fresh ones. */
  get isMixed(): boolean {
    return this.hasSharedResults && !this.isShared;
  }

  /** Creates a sibling pool, which shares this one's limit on parallel jobs but can be closed on its own. */
  beside(): Pool {
    const { isShared } = this;
    const pool = new Pool(this.program, this.limit, this.confinement, this.kit, this.spare);
    this.siblings = [...this.siblings.filter(({ isClosed }) => !isClosed), pool];
    return Object.assign(pool, { isShared });
  }

  /** The requests that this pool and its siblings are working on. */
  get waits(): Wait[] {
    return [...[...this.all].flatMap(({ wait }) => wait ?? []), ...this.siblings.flatMap(({ waits }) => waits)];
  }

  run(request: RunRequest, onStart?: () => void): Promise<RunReply> {
    return this.limit(async () => {
      if (this.isClosed) throw new GivenUp();
      onStart?.();
      return this.execute({ ...request, protocol: this.program.protocol });
    });
  }

  close(): void {
    this.isClosed = true;
    for (const runner of this.all) runner.stop();
    this.all.clear();
  }

  /**
   * Executes a request in the fastest way that is still trusted: in shared realms, or else in fresh ones. A run that
   * exceeds a limit is repeated in a monitored child.
   */
  private async execute(request: RunRequest): Promise<RunReply> {
    if (request.inspects) return this.inspect(request);
    // The run will probably exceed a limit too, so go straight to a monitored child. Continue below only if the run
    // passes and has follow-ups to play.
    if (this.lastWasOverLimit) {
      const first = await this.runMonitored(withoutFollowUps(request));
      if (!request.followUpPlan || !passesCheckedLaws(first.outcome)) return first;
    }
    if (this.isShared) {
      const reply = await this.runInSharedRealms(request);
      if (reply !== undefined) {
        this.hasSharedResults = true;
        return reply;
      }
      this.isShared = false;
    }
    const ending = await this.attempt(request);
    return isOverLimit(ending) ? this.repeatAlone(request, ending) : this.resolveEnding(request, ending);
  }

  /** An inspection decides no verdict, so one that exceeds a limit isn't repeated to find out where. */
  private async inspect(request: RunRequest): Promise<RunReply> {
    const ending = await this.attempt(request);
    return isOverLimit(ending)
      ? { outcome: makeUnfinishedOutcome(request, "unknown") }
      : this.resolveEnding(request, ending);
  }

  /**
   * Returns undefined if the request goes wrong in a way that shared realms may have caused: it gets no reply, or it
   * exceeds a limit that it doesn't exceed in fresh realms.
   */
  private async runInSharedRealms(request: RunRequest): Promise<RunReply | undefined> {
    const ending = await this.attempt({ ...request, isShared: true });
    if (isNoReply(ending)) return undefined;
    if (!isOverLimit(ending)) return this.resolveEnding(request, ending);
    const fresh = await this.runMonitored(requestForEndedRun(request, ending), ending);
    return isEndedFromOutside(fresh.outcome) ? this.recoverEarlierFailures(request, ending, fresh) : undefined;
  }

  /** Repeats only the run that exceeded a limit: the requested run, or the audit or walk that followed it. */
  private async repeatAlone(request: RunRequest, ending: LimitEnding, noReplyAttempt?: NoReply): Promise<RunReply> {
    if (wasStalling(request, ending)) return this.runWithoutStalls(request, ending);
    return this.recoverEarlierFailures(
      request,
      ending,
      await this.runMonitored(requestForEndedRun(request, ending), ending, noReplyAttempt),
    );
  }

  /**
   * When a child is killed during a follow-up, the failures of the earlier follow-ups are lost. This runs those again,
   * so that a submission can't hide a failure by hanging.
   */
  private async recoverEarlierFailures(
    request: RunRequest,
    ending: ChildEnding,
    killedReply: RunReply,
  ): Promise<RunReply> {
    const reply = withEndedFollowUp(ending, killedReply);
    const plan = request.followUpPlan;
    if (plan?.audits !== "all" || ending.followUp === undefined || !isFailure(reply.outcome)) return reply;
    const followUpPlan = { ...plan, stopsBefore: ending.followUp.number };
    return mergeWithEarlier(reply, await this.execute({ ...request, followUpPlan }));
  }

  /** Returns the reply of the requested run alone, with a warning that its audit with stalls has no result. */
  private async runWithoutStalls(request: RunRequest, ending: ChildEnding): Promise<RunReply> {
    const reply = await this.runMonitored(withoutFollowUps(request));
    return { ...reply, outcome: withUnfinishedAudit(reply.outcome, tokenOf(requestForEndedRun(request, ending))) };
  }

  /** Returns the reply for a run that stayed within the limits. */
  private async resolveEnding(request: RunRequest, ending: Exclude<ChildEnding, LimitEnding>): Promise<RunReply> {
    switch (ending.kind) {
      case "reply":
        return ending.reply;
      case "unloadable":
        return { outcome: makeUnloadableOutcome(request, ending.text) };
      case "stopped":
        throw new GivenUp();
      default:
        return this.retry(request, ending);
    }
  }

  /** Sends a request to an idle or new child, preferably the one that has cached its run. */
  private async attempt(request: RunRequest): Promise<ChildEnding> {
    const holder = request.followUpPlan && this.childByHeldRun.get(tokenOf(request));
    const runner = takeChild(this.idle, holder) ?? this.spare?.take(this.program, holder) ?? this.startChild("plain");
    if (request.awaitsFollowUps) this.childByHeldRun.set(tokenOf(request), runner);
    this.all.add(runner);
    const ending = await runner.run(request);
    if (runner.isReusable && ending.kind === "reply") this.keepIdle(runner);
    else this.stopChild(runner);
    return ending;
  }

  private keepIdle(runner: ChildRunner): void {
    if (this.spare === undefined) {
      this.idle.push(runner);
      return;
    }
    this.all.delete(runner);
    this.spare.put(runner);
  }

  private async runInNewChild(request: RunRequest, mode: Mode, program?: Program): Promise<ChildEnding> {
    const runner = this.startChild(mode, program);
    const ending = await runner.run(request);
    this.stopChild(runner);
    return ending;
  }

  /**
   * Executes a run in a fresh child that reports its position, so that an endless loop can be located.
   *
   * @param overLimitAttempt an earlier attempt that exceeded a limit, if there was one
   * @param noReplyAttempt an earlier attempt that got no reply. If it is given and this attempt gets none either, there
   *   is no retry.
   */
  private async runMonitored(
    request: RunRequest,
    overLimitAttempt?: LimitEnding,
    noReplyAttempt?: NoReply,
  ): Promise<RunReply> {
    const { sandbox, limits } = this.confinement;
    const language = languageOf(this.program);
    const ending = await this.runInNewChild(
      request,
      sandbox.kind === "none" && language === undefined ? "watched" : "announced",
    );
    this.lastWasOverLimit = isOverLimit(ending);
    if (isOverLimit(ending)) {
      // With a full heap, the garbage collector may use up the CPU time. So memory is the cause if it ever ran out.
      const excess = overLimitAttempt?.kind === "memory" ? "memory" : ending.kind;
      const outcome = makeRunawayOutcome(request, excess, ending.location, this.positions, limits, language);
      return { outcome: { ...outcome, cpuMs: (overLimitAttempt?.cpuMs ?? 0) + ending.cpuMs } };
    }
    if (noReplyAttempt !== undefined && isNoReply(ending)) return this.blameNoReply(request, noReplyAttempt, ending);
    const reply = await this.resolveEnding(request, ending);
    // Runs are deterministic, so a violation in the repeated run is real, and it is reported. But if the repeat passes,
    // or its violation wouldn't have failed the run (it is harmless, or of a law that the original tests don't check),
    // nothing explains why the limit was exceeded. The verdict is then `unknown`.
    const isExplained = !passesCheckedLaws(reply.outcome) && !isHarmless(reply.outcome);
    if (overLimitAttempt === undefined || isExplained) return reply;
    return { outcome: makeUnknownOutcome(overLimitAttempt.kind, reply.outcome, language) };
  }

  /** Retries a run that got no reply. There is only one retry. */
  private async retry(request: RunRequest, firstAttempt: NoReply): Promise<RunReply> {
    const ending = await this.runInNewChild(request, "plain");
    if (isOverLimit(ending)) return this.repeatAlone(request, ending, firstAttempt);
    return isNoReply(ending) ? this.blameNoReply(request, firstAttempt, ending) : this.resolveEnding(request, ending);
  }

  /** After two attempts without a reply, decides whether the kit, the machine or the submission is at fault. */
  private async blameNoReply(request: RunRequest, first: NoReply, second: NoReply): Promise<RunReply> {
    if (first.kind === "fault") throw new KitError(first.text);
    if (second.kind === "fault") throw new KitError(second.text);
    const isSubmissionsFault = first.kind === "died" && second.kind === "died" && (await this.canRunControl());
    if (this.isClosed) throw new GivenUp();
    if (!isSubmissionsFault) throw new KitError(`a child process exited twice without replying (${first.how})`);
    if (wasStalling(request, second)) return this.runWithoutStalls(request, second);
    const outcome = makeCrashedOutcome(requestForEndedRun(request, second), second.how);
    return this.recoverEarlierFailures(request, second, { outcome });
  }

  /** Whether a child can complete a run without the submission's code. If so, the submission caused the crashes. */
  private async canRunControl(): Promise<boolean> {
    const { kind } = await this.runInNewChild(CONTROL_REQUEST, "plain", { ...this.program, script: "" });
    return kind === "reply";
  }

  private startChild(mode: Mode, program = this.program): ChildRunner {
    if (this.isClosed) throw new GivenUp();
    const runner = new ChildRunner(program, mode, { kit: this.kit, confinement: this.confinement });
    this.all.add(runner);
    return runner;
  }

  private stopChild(runner: ChildRunner): void {
    runner.stop();
    this.all.delete(runner);
  }
}
