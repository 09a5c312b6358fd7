/** The live page's form for sending a command to the cluster. */
import { button, element } from "../../report/element";

function field(name: string, value: string): [HTMLElement, HTMLInputElement] {
  const input = Object.assign(element("input"), { value, autocomplete: "off" });
  return [element("label", "", name, input), input];
}

/**
 * Builds the form for the key/value service or for a plain log. Other services have no HTTP routes, so they get no
 * form.
 */
export function fillClientForm(form: HTMLElement, role: string): void {
  const output = element("output");
  const [keyLabel, key] = field("Key", "x");
  const [valueLabel, value] = field(role === "kv" ? "Value" : "Command", "hello");
  let latest: AbortController | undefined;
  /** The call that has no answer yet. */
  let pendingCall: string | undefined;

  const send = async (call: string, method: string, path: string, body?: string): Promise<void> => {
    // A browser has few connections, and the buttons that restart a server must still get one.
    latest?.abort();
    const own = (latest = new AbortController());
    const earlier =
      pendingCall === undefined
        ? []
        : [element("div", "faint", `${pendingCall} had no answer, and may still take effect.`)];
    const showStatus = (text: string, isPending = false): void => {
      if (own !== latest) return;
      pendingCall = isPending ? call : undefined;
      output.replaceChildren(element("div", "", text), ...earlier);
    };
    showStatus(`${call}: waiting…`, true);
    try {
      const response = await fetch(path, { method, body: body ?? null, signal: own.signal });
      const text = await response.text();
      showStatus(`${call}: ${response.ok && method === "GET" ? JSON.stringify(text) : text.trim()}`);
    } catch {
      showStatus(`${call}: the cluster has stopped or is unreachable.`);
    }
  };
  const sendOperation = (op: string, method: string, suffix = ""): void => {
    // A browser would treat the keys "." and ".." as relative path segments.
    if (/^\.\.?$/.test(key.value)) return output.replaceChildren('This form can\'t send the keys "." and "..".');
    const args = method === "GET" ? [key.value] : [key.value, value.value];
    const call = `${op}(${args.map((each) => JSON.stringify(each)).join(", ")})`;
    void send(call, method, `/kv/${encodeURIComponent(key.value)}${suffix}?wait`, args[1]);
  };

  form.addEventListener("submit", (event) => event.preventDefault());
  if (role === "kv") {
    const buttons = [
      button("Put", () => sendOperation("put", "PUT")),
      button("Append", () => sendOperation("append", "POST", "/append")),
      button("Get", () => sendOperation("get", "GET")),
    ];
    form.append(keyLabel, valueLabel, ...buttons, output);
  } else if (role === "raft") {
    const start = (): void => void send(`start(${JSON.stringify(value.value)})`, "POST", "/log", value.value);
    form.append(valueLabel, button("Add to the log", start), output);
  }
}
