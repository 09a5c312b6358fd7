/** The entry of `check-history`: reading a history, judging it, and its reports. */
export { judgedHistory } from "./judged-history";
export { HistoryReader, MODELS, type ModelName, type ParsedHistory } from "./read/history";
export { FILE_MOST } from "./read/limits";
export type { HistoryReport, PageOperation } from "./report/history-report";
export { historyPage } from "./report/html";
export type { HistoryResults } from "./report/json";
export { historyText } from "./report/terminal";
export { smallestOf, stuckOf } from "./report/words";
