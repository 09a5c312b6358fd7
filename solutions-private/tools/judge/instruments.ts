/** The switches that Stryker's instrumented code reads, and the counters that it writes. */
export class Instruments {
  currentTestId: string | undefined;
  mutantCoverage: object | undefined;
  mutant: string | undefined;
  /** The code reads `activeMutant` at every place that has a mutant, so the reads measure its work on any machine. */
  work = 0;
  workLimit = Infinity;

  get activeMutant(): string | undefined {
    if (++this.work > this.workLimit) throw new Error("The mutant loops forever.");
    return this.mutant;
  }
}
