/**
 * Part of the class report's script: opens a folded section when a link leads to it, and all of them while the page is
 * printed.
 */
export function enableFolds(): void {
  const folds = [...document.querySelectorAll<HTMLDetailsElement>("details.fold")];
  const openAt = (hash: string): void => {
    for (const fold of folds) if (`#${fold.parentElement!.id}` === hash) fold.open = true;
  };
  // A click opens the section before the browser scrolls, and also if the address already names it.
  for (const link of document.querySelectorAll<HTMLAnchorElement>("nav a"))
    link.addEventListener("click", () => openAt(link.hash));
  addEventListener("hashchange", () => openAt(location.hash));
  openAt(location.hash);

  addEventListener("beforeprint", () => {
    const closed = folds.filter(({ open }) => !open);
    const show = (isOpen: boolean): void => {
      for (const fold of closed) fold.open = isOpen;
    };
    show(true);
    addEventListener("afterprint", () => show(false), { once: true });
  });
}
