/** Divides a run's servers into the replica groups that its scenario asks for, and checks them against the service. */
import type { ServiceInterface } from "../runtime/entries";
import type { Group } from "../trace/event";

/** A scenario's settings for one group. Its servers are numbered after those of the previous group. */
export interface GroupSetting {
  /** The group's name, such as `G1`. Its servers receive this name, and failure messages show it. */
  name: string;
  /** The number of servers in the group. */
  size: number;
  /** The name of one of the service's `otherServers`. By default the group runs the service's `server`. */
  runs?: string | undefined;
}

interface LayoutOptions {
  servers: number;
  groups?: readonly GroupSetting[] | undefined;
  service?: ServiceInterface | undefined;
}

/**
 * Returns the groups, or undefined if all servers form one cluster of replicas.
 *
 * @throws Error if the scenario's groups don't fit its service
 */
export function buildGroups({ servers, groups, service }: LayoutOptions): Group[] | undefined {
  // A single group that runs another class is an ordinary cluster, so any service may have one.
  const isSubstitute = service !== undefined && groups?.length === 1 && groups[0].runs !== undefined;
  if (groups !== undefined && service?.hasGroups !== true && !isSubstitute)
    throw new Error("this scenario has groups, but its lab part has no service with hasGroups");
  if (groups === undefined)
    // A plain server has no replica beneath it. Such servers form one group, so that the group can carry this flag.
    return service?.server.isPlain && [{ name: service.name, servers: range(0, servers), isPlain: true }];
  let next = 0;
  return groups.map(({ name, size, runs }) => {
    const server = runs === undefined ? service!.server : service!.otherServers?.[runs];
    if (server === undefined)
      throw new Error(`the group ${name} runs "${runs}", which isn't one of the service's otherServers`);
    next += size;
    return { name, servers: range(next - size, size), runs, isPlain: server.isPlain };
  });
}

function range(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, i) => first + i);
}
