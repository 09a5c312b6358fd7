/**
 * Idle child processes. They start before the submission is compiled and outlive a pool, so runs don't wait for them.
 */
import type { Program } from "../../engine/runtime/program";
import type { Confinement } from "../sandbox/sandbox";
import { ChildRunner } from "./child-runner";

/** Removes a child from a list: the preferred one if it is there, or else the most recently used. */
export function takeChild(idle: ChildRunner[], preferred: ChildRunner | undefined): ChildRunner | undefined {
  return idle.splice(preferred === undefined ? -1 : idle.indexOf(preferred), 1).at(0);
}

/** Use this only for one student's code, or for trusted programs. Grading never lets two submissions share a child. */
export class SpareChildren {
  private idle: ChildRunner[] = [];
  private isClosed = false;

  constructor(private readonly confinement: Confinement) {}

  /** Starts children until `count` are idle. */
  fill(count: number): void {
    this.idle = this.idle.filter(({ isReusable }) => isReusable);
    while (!this.isClosed && this.idle.length < count)
      this.idle.unshift(new ChildRunner(undefined, "plain", { confinement: this.confinement }));
  }

  /** Returns an idle child, if there is one, and loads the program into it. */
  take(program: Program, preferred?: ChildRunner): ChildRunner | undefined {
    this.idle = this.idle.filter(({ isReusable }) => isReusable);
    const child = takeChild(this.idle, preferred);
    child?.load(program);
    return child;
  }

  put(child: ChildRunner): void {
    if (this.isClosed) child.stop();
    else this.idle.push(child);
  }

  /** Kills the children that are idle now. */
  dismiss(): void {
    for (const child of this.idle.splice(0)) child.stop();
  }

  close(): void {
    this.isClosed = true;
    this.dismiss();
  }
}
