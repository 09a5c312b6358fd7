/** Whether the packages of the tester in this folder were installed on another system. */
export function isForAnotherSystem(tester: string): boolean;
