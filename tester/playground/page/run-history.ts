/** Remembers the latest hand-driven run, and each lab part's earlier ones for Undo. A run is stored as its token. */
import type { PageStorage } from "./storage";
import { StoredStack } from "./stored-stack";

interface EarlierRun {
  token: string;
  /** Where the cursor was. Without it, the run opens at its last move. */
  atUs?: number | undefined;
}

export class RunHistory {
  constructor(private readonly storage: PageStorage) {}

  /** The run that a reload opens. */
  get latest(): string | undefined {
    return this.storage.group("choice").load()["hand"];
  }

  set latest(token: string | undefined) {
    this.storage.group("choice").store({ hand: token });
  }

  earlierIn(lab: string): StoredStack<EarlierRun> {
    return new StoredStack(this.storage.group(`choice.undo.${lab}`));
  }

  setAside(run: EarlierRun): void {
    const earlier = this.earlierIn(run.token.split("/")[0]);
    if (earlier.top.at(0)?.token !== run.token) earlier.push(run);
  }
}
