/** The course lets a program print as much as it likes. So what the tester can't keep is left out, and fails no run. */
import { BUDGETS } from "../../cluster/budget";

/** The rest is for warnings, and for lines that the runtime prints. */
const SHARE = 0.9;

const LEFT_OUT = "… (more was printed in this second than the tester keeps)";

export class PrintAllowance {
  private second = -1;
  private lines = 0;
  private characters = 0;

  /** Returns the line, once in a second a note in its place, or undefined. */
  take(line: string, nowUs: number): string | undefined {
    const second = Math.floor(nowUs / 1_000_000);
    if (second !== this.second) [this.second, this.lines, this.characters] = [second, 0, 0];
    if (this.isSpent) return undefined;
    this.lines++;
    this.characters += line.length;
    return this.isSpent ? LEFT_OUT : line;
  }

  private get isSpent(): boolean {
    return this.lines > SHARE * BUDGETS.logs.limit || this.characters > SHARE * BUDGETS.logBytes.limit;
  }
}
