/**
 * The page's local storage: groups of named strings. Each string has a key of its own, because two tabs that rewrite
 * one key lose each other's changes.
 */
type Texts = Record<string, string>;

export class StoredGroup {
  /** The changes that are only in this tab's memory. `undefined` is a removal. */
  private readonly unstored = new Map<string, string | undefined>();
  private readonly key: string | undefined;

  /** @param name undefined for a group that neither reads nor changes what the browser has stored */
  constructor(name: string | undefined) {
    this.key = name && `raftlab.${name}`;
  }

  /** Whether the browser has refused a change that it should have stored. */
  get hasRefused(): boolean {
    return this.key !== undefined && this.unstored.size > 0;
  }

  load(): Texts {
    const texts = new Map([...Object.entries(this.read()), ...this.unstored]);
    return Object.fromEntries([...texts].filter(([, text]) => text !== undefined)) as Texts;
  }

  /** `undefined` removes a string. */
  store(changes: Readonly<Partial<Texts>>): void {
    for (const [name, text] of Object.entries(changes)) {
      if (this.write(name, text)) this.unstored.delete(name);
      else this.unstored.set(name, text);
    }
  }

  private read(): Texts {
    if (this.key === undefined) return {};
    try {
      const prefix = `${this.key}:`;
      const keys = Object.keys(localStorage).filter((key) => key.startsWith(prefix));
      const texts = keys.sort().map((key) => [key.slice(prefix.length), localStorage.getItem(key)!] as const);
      return { ...Object.fromEntries(texts), ...readCombined(this.key) };
    } catch {
      return {}; // Storage is disabled.
    }
  }

  /** @returns false if the change isn't stored */
  private write(name: string, text: string | undefined): boolean {
    if (this.key === undefined) return false;
    try {
      if (text === undefined) localStorage.removeItem(`${this.key}:${name}`);
      else localStorage.setItem(`${this.key}:${name}`, text);
      const { [name]: moved, ...others } = readCombined(this.key);
      if (moved !== undefined) localStorage.setItem(this.key, JSON.stringify(others));
      return true;
    } catch {
      return false;
    }
  }
}

/** Up to 0.12, a group was one JSON object. A string moves out of it with its next change. */
function readCombined(key: string): Texts {
  try {
    return { ...(JSON.parse(localStorage.getItem(key) ?? "{}") as Texts) };
  } catch {
    return {};
  }
}
