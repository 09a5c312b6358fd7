/** The entry of the linearizability checker, for histories from outside the kit. */
export { anomalyOf } from "./anomalies";
export { BUDGET, type CheckBudget } from "./budget";
export { check, type HistoryVerdict, type Spent } from "./check";
export { formatKeyValue, keyValueStore, keyValueStoreHints } from "./key-value";
export type { KeyValueInput, KeyValueOutput, RegisterInput, RegisterOutput } from "./model-operations";
export type { Model } from "./model";
export type { Operation } from "./operation";
export { register, registerHints } from "./register";
export type { SearchHints } from "./search-hints";
