/** Opens the browser's storage for the page, and guards it while the page lives. */
import { few } from "../../base/text/few";
import { find } from "../../report/element";
import { shownName } from "../attachments";
import { PageStorage } from "./storage";
import { upgradeStorage } from "./storage-upgrade";

/** The most files that the warning names. */
const NAMED_MAX = 3;

function readLocalStorage(): Record<string, string> {
  try {
    return { ...localStorage };
  } catch {
    return {}; // The browser forbids storage.
  }
}

function showWarning({ hasRefused, unstored }: PageStorage): void {
  const names = [...unstored.values].flatMap(([key, value]) => {
    if (key.startsWith("history.")) return Object.keys(value ?? {});
    return /^submission[^:]*:(.*)/s.exec(key)?.[1] ?? [];
  });
  const files = few([...new Set(names.map(shownName))], NAMED_MAX).join(", ");
  find("unkept").hidden = !hasRefused;
  find("unkept-names").textContent = files === "" ? "your work" : `a version of ${files}`;
}

export async function openStorage(): Promise<PageStorage> {
  const storage = new PageStorage();
  storage.addEventListener("settle", () => showWarning(storage));
  await storage.open(new BroadcastChannel("raftlab"));
  upgradeStorage(storage, readLocalStorage());
  // The user may have made room in the meantime, or cleared the browser's data.
  addEventListener("focus", () => void storage.save());
  // A page that the user goes back to has missed the other tabs' messages.
  addEventListener("pageshow", ({ persisted }) => {
    if (persisted) void storage.reread();
  });
  addEventListener("beforeunload", (event) => {
    if (storage.hasUnstored) event.preventDefault();
  });
  return storage;
}
