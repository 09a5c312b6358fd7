/** The entry of the sandboxes: choosing one, and starting and ending the processes in it. */
export { liveCommand, runCommand } from "./child-command";
export { checkSandboxKind, confinementFrom, memoryFrom, SANDBOX_KINDS, type Confined } from "./choose-confinement";
export { launchOf } from "./launch";
export { abilities, missingGuarantees } from "./node-abilities";
export { endInWords, type ProcessEnd } from "./process-end";
export { ProcessGroup } from "./process-group";
export { fillSandboxCache } from "./sandbox-cache";
export { UNCONFINED, type Confinement, type Sandbox } from "./sandbox";
export { findStrict } from "./self-test";
export { usageOf } from "./usage";
