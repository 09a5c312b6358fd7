/** The entry of Multi-Paxos: its messages and terms. */
export { MODERATE, SIMPLE } from "./law-words";
export { messageWords } from "./message-words";
export { replyOf, requestOf, type PaxosReply, type PaxosRequest, type Promised, type SlotCommand } from "./message";
export { numbers } from "./numbers";
