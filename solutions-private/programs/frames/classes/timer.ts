export class Timer {
  #handle: number | undefined;

  constructor(
    private readonly delay: () => number,
    private readonly action: () => void,
  ) {}

  get isRunning(): boolean {
    return this.#handle !== undefined;
  }

  restart(): void {
    this.stop();
    this.#handle = setTimeout(() => this.#fire(), this.delay());
  }

  ensureRunning(): void {
    if (!this.isRunning) this.restart();
  }

  stop(): void {
    if (this.#handle !== undefined) clearTimeout(this.#handle);
    this.#handle = undefined;
  }

  #fire(): void {
    this.#handle = undefined;
    this.action();
  }
}
