export type Operation = {
  type: "get" | "put" | "append";
  key: string;
  value: string;
  clientId: string;
  sequence: number;
};

interface StoreImage {
  values: [string, string][];
  sessions: [string, number][];
}

export class Store {
  #values = new Map<string, string>();
  #sessions = new Map<string, number>();

  apply(op: Operation): string {
    if (op.type === "get") return this.#read(op.key);
    if (!this.#isDuplicate(op)) {
      this.#write(op);
      this.#remember(op);
    }
    return "";
  }

  serialize(): string {
    const image: StoreImage = { values: [...this.#values], sessions: [...this.#sessions] };
    return JSON.stringify(image);
  }

  restore(text: string): void {
    const image = JSON.parse(text) as StoreImage;
    this.#values = new Map(image.values);
    this.#sessions = new Map(image.sessions);
  }

  #read(key: string): string {
    return this.#values.get(key) ?? "";
  }

  #write(op: Operation): void {
    const prefix = op.type === "append" ? this.#read(op.key) : "";
    this.#values.set(op.key, prefix + op.value);
  }

  #isDuplicate(op: Operation): boolean {
    return op.sequence <= (this.#sessions.get(op.clientId) ?? 0);
  }

  #remember(op: Operation): void {
    this.#sessions.set(op.clientId, op.sequence);
  }
}
