/** A value that can be sent to another server, to the disk or to the service. It is always copied, never shared. */
export type Json = null | boolean | number | string | Json[] | { [key: string]: Json };
