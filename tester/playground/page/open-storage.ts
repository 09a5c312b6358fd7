/** Opens the browser's storage for the page, and guards it while the page lives. */
import { find } from "../../report/element";
import { PageStorage } from "./storage";
import { upgradeStorage } from "./storage-upgrade";

function readLocalStorage(): Record<string, string> {
  try {
    return { ...localStorage };
  } catch {
    return {}; // The browser forbids storage.
  }
}

export async function openStorage(): Promise<PageStorage> {
  const storage = new PageStorage();
  await storage.open(new BroadcastChannel("raftlab"));
  storage.addEventListener("settle", () => (find("unkept").hidden = !storage.hasRefused));
  upgradeStorage(storage, readLocalStorage());
  // A page that the user goes back to has missed the other tabs' messages.
  addEventListener("pageshow", ({ persisted }) => {
    if (persisted) void storage.reread();
  });
  addEventListener("beforeunload", (event) => {
    if (storage.hasUnstored) event.preventDefault();
  });
  return storage;
}
