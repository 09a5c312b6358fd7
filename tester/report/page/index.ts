/** The entry of `report/` for code that runs in a page, and so may use the DOM. */
export { ClusterViewer } from "../cluster-view/page/cluster-view";
export type { MenuAction } from "../cluster-view/page/menu";
export { button, element, find, onClick } from "../element";
