/** The entry of Viewstamped Replication: its messages and terms. */
export { messageWords } from "./message-words";
export { commitNumberIn, messageOf, replyOf, type VrMessage, type VrReply } from "./message";
export { numbers } from "./numbers";
