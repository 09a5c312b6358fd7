/**
 * The playground's form that makes a clerk (a client) send an operation to the lab part's service, in a hand-driven
 * run.
 */
import { tryParseJson } from "../../base/text/json";
import type { Json } from "../../engine/trace/json-value";
import type { HandRules } from "../../course/hand-rules";
import { element, find } from "../../report/element";

const PRIMITIVE_TYPES = ["string", "number", "boolean"];

export interface TypedOperation {
  /** The client class that has this operation, or "" for the service's own clerk. */
  client: string;
  op: string;
  args: Json[];
}

export class OperationForm {
  private readonly form = find<HTMLFormElement>("operation");
  private readonly choice = find<HTMLSelectElement>("op");
  private offered: { client: string; op: string; takes: [name: string, type: string][] }[] = [];
  private inputs: HTMLInputElement[] = [];

  constructor(onSubmit: (operation: TypedOperation) => void) {
    this.choice.addEventListener("change", () => this.showArguments());
    this.form.addEventListener("submit", (event) => {
      event.preventDefault();
      const { client, op, takes } = this.offered[this.choice.selectedIndex];
      const args = takes.map(([, type], i) => parseField(this.inputs[i], type));
      if (this.form.reportValidity()) onSubmit({ client, op, args: args as Json[] });
    });
  }

  offer(clients: HandRules["clients"]): void {
    this.offered = Object.entries(clients).flatMap(([client, operations]) =>
      Object.entries(operations).map(([op, { takes }]) => ({ client, op, takes: Object.entries(takes) })),
    );
    this.choice.replaceChildren(...this.offered.map(({ client, op }) => new Option(client ? `${client}: ${op}` : op)));
    this.form.hidden = this.offered.length === 0;
    if (!this.form.hidden) this.showArguments();
  }

  /**
   * Shows the selected operation's fields. A field keeps its value if the previous operation had one of the same name.
   */
  private showArguments(): void {
    const before = new Map(this.inputs.map(({ name, value }) => [name, value]));
    this.inputs = this.offered[this.choice.selectedIndex].takes.map(([name, type], i) => {
      const value = before.get(name) ?? (type === "number" ? "0" : type !== "string" ? "" : i === 0 ? "x" : "1");
      const size = PRIMITIVE_TYPES.includes(type) ? 5 : 28;
      const input = Object.assign(element("input"), {
        name,
        value,
        size,
        title: type,
        placeholder: type,
      });
      input.addEventListener("input", () => input.setCustomValidity(""));
      return input;
    });
    const labels = this.inputs.map((input) => element("label", "", `${input.name} `, input));
    find("arguments").replaceChildren(...labels);
  }
}

/**
 * Parses a field: a string as typed, any other type as JSON. If it is invalid, sets the field's error and returns
 * undefined.
 */
function parseField(input: HTMLInputElement, type: string): Json | undefined {
  if (type === "string") return input.value;
  const isSimple = PRIMITIVE_TYPES.includes(type);
  const value = tryParseJson(input.value) as Json | undefined;
  if (isSimple ? typeof value === type : value !== undefined) return value;
  input.setCustomValidity(isSimple ? `Enter a ${type}.` : `Enter JSON of type ${type}.`);
  return undefined;
}
