/**
 * The clerks and the other clients of a run that plays an explicit list of steps, such as a counterexample.
 *
 * An operation of a lock or a shard controller may be valid only after others. Its step names them in `after`, and is
 * skipped unless they have returned. Only the types of its arguments are checked, so a handwritten list must have valid
 * ones.
 */
import { acceptsArguments, type Clerk } from "../../engine/cluster/clerk";
import type { ClusterEngine } from "../../engine/cluster/cluster";
import type { NodeId } from "../../engine/trace/event";
import type { StepOf } from "../../engine/trace/steps";
import type { TestTraits } from "../../course/traits";
import type { Json } from "../../engine/trace/json-value";
import { argumentsOf } from "../../engine/trace/operations";

export class ListedClients {
  /**
   * The clients, by their numbers in the list, which stay the same if another client is left out. `client` names the
   * class of one that isn't an ordinary clerk, and `askedIn` is the step of its latest operation.
   */
  private readonly clientsByNode = new Map<NodeId, { clerk: Clerk; client: string | undefined; askedIn?: number }>();
  /** For each step that an operation may depend on, a function that says whether it is over. */
  private readonly isStepOver = new Map<number, () => boolean>();

  constructor(
    private readonly cluster: ClusterEngine,
    private readonly service: TestTraits["service"],
  ) {}

  /** Returns the run's number for a node of the list, if that node exists. */
  idOf(node: NodeId): NodeId | undefined {
    return node < this.cluster.size ? node : this.clientsByNode.get(node)?.clerk.id;
  }

  of(kind: "clerks" | "other clients"): Clerk[] {
    const chosen = [...this.clientsByNode.values()].filter(
      ({ client }) => (client === undefined) === (kind === "clerks"),
    );
    return chosen.map(({ clerk }) => clerk);
  }

  async boot({ node, client }: StepOf<"clerk">): Promise<boolean> {
    if (this.service === undefined || this.idOf(node) !== undefined) return false;
    if (client !== undefined && !Object.hasOwn(this.service.otherClients ?? {}, client)) return false;
    this.clientsByNode.set(node, { clerk: await this.cluster.clerk(client), client });
    return true;
  }

  mayAsk({ node, op, args, after }: StepOf<"ask">): boolean {
    const { clerk, client, askedIn } = this.clientsByNode.get(node) ?? {};
    if (clerk === undefined || clerk.open !== undefined) return false;
    // Another client's operations may be valid only in their order, as with a lock.
    if (client !== undefined && askedIn !== undefined && !after.includes(askedIn)) return false;
    if (this.service!.hasGroups && !this.fitsControllers(client, args, after)) return false;
    const { operations } = client === undefined ? this.service! : this.service!.otherClients![client];
    return acceptsArguments(operations, op, args) && after.every((step) => this.isStepOver.get(step)?.());
  }

  /**
   * Whether an operation is valid in a service with groups. A clerk (`client` is undefined) needs a controller to have
   * set up the groups. A controller's arguments may build on any change that began before the steps `after`, so they
   * are valid only if those changes have returned.
   */
  private fitsControllers(client: string | undefined, args: readonly Json[], after: readonly number[]): boolean {
    if (client === undefined) return after.length > 0 || this.service!.otherClients === undefined;
    // The controllers' pending operations that have arguments. One without arguments is taken to change nothing.
    const changes = [...this.clientsByNode.values()].filter(
      (each) => each.client !== undefined && each.clerk.open !== undefined && argumentsOf(each.clerk.open).length > 0,
    );
    return args.length === 0 || changes.every(({ askedIn }) => after.every((step) => step < askedIn!));
  }

  ask({ node, op, args }: StepOf<"ask">, step: number): void {
    const known = this.clientsByNode.get(node)!;
    const { clerk } = known;
    known.askedIn = step;
    void clerk.ask(op, ...args);
    const { open } = clerk;
    this.isStepOver.set(step, () => clerk.open !== open);
  }

  recordCrash(id: NodeId, step: number): void {
    this.isStepOver.set(step, () => !this.cluster.isUp(id));
  }
}
