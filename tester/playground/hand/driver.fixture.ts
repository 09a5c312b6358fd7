/** A test helper that drives the playground's cluster with the keyboard alone. */
import type { Page } from "playwright-core";

export class KeyboardDriver {
  constructor(private readonly page: Page) {}

  /** Presses a button and waits until the picture shows the result. */
  async press(name: string): Promise<void> {
    await this.page.locator("#cluster button", { hasText: name }).first().press("Enter");
    await this.waitForDrawing();
  }

  /** Opens the menu of the first item in the picture that matches `name`, and chooses a move. */
  async choose(name: RegExp, move: string): Promise<void> {
    const thing = this.page.locator("#picture").getByRole("button", { name }).first();
    if ((await thing.count()) === 0)
      throw new Error(`no ${name} for "${move}" in:\n${await this.page.innerText("#cluster")}`);
    await thing.press("Enter");
    await this.page.locator("[role=menuitem]", { hasText: move }).press("Enter");
    await this.waitForDrawing();
  }

  /** Makes moves such as `S0 Crash`, or presses buttons. */
  async make(...moves: readonly string[]): Promise<void> {
    for (const move of moves) {
      const [, server, label] = /^(S\d+) (.+)$/.exec(move) ?? [];
      await (server === undefined ? this.press(move) : this.choose(new RegExp(`^${server}, `), label));
    }
  }

  async waitForDrawing(): Promise<void> {
    await this.page.evaluate(`(async () => {
      do await new Promise(requestAnimationFrame);
      while (document.getElementById("cluster").ariaBusy === "true");
      await new Promise(requestAnimationFrame);
    })()`);
  }
}
