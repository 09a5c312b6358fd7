/** Part of the class report's script: lets the chart of failovers fill the screen, which also hides all names. */
export function enableFullScreen(): void {
  const button = document.getElementById("full-screen");
  if (button === null || !document.fullscreenEnabled) return;
  button.hidden = false;
  button.addEventListener("click", () => void button.closest("section")!.requestFullscreen());
}
