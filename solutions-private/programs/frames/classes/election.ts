export class Ballot {
  readonly #voters = new Set<number>();

  constructor(
    readonly term: number,
    private readonly needed: number,
  ) {}

  get isWon(): boolean {
    return this.#voters.size >= this.needed;
  }

  add(voter: number): void {
    this.#voters.add(voter);
  }
}
