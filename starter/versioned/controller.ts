/** Your controller: a client that moves shards between groups. If it crashes, only its writes to the store survive. */
import { todo, type Connect, type Peer } from "raftlab";
import type {} from "./shard-server";
import type { Config } from "./shards";

/** One controller. It runs at most one operation at a time. */
export class Controller {
  /**
   * @param store an array with one element: the `Store` that holds the configuration. Pass it to a `StoreClerk`
   * @param connect returns the server with a given name, as listed in a configuration
   */
  constructor(
    store: readonly Peer[],
    protected readonly connect: Connect,
  ) {}

  /** Publishes the first configuration. The tester calls it once, before everything else. */
  async initConfig(config: Config): Promise<void> {
    todo("5a", "Controller.initConfig");
  }

  /** Returns the published configuration. */
  async query(): Promise<Config> {
    return todo("5a", "Controller.query");
  }

  /** Moves the shards whose owner changes, and publishes `config`. In Lab 5C, a rival may claim the same number first. */
  async changeConfigTo(config: Config): Promise<void> {
    todo("5a", "Controller.changeConfigTo");
  }

  /** Finishes the change that another controller has started, if there is one. */
  async initController(): Promise<void> {
    todo("5b", "Controller.initController");
  }
}
