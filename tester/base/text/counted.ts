import { shown, type Shown } from "./shown";

/** Returns `1 client` or `2 clients`. Pass both forms for phrases such as `1 backup has` and `2 backups have`. */
export function counted(count: number, one: string, many = `${one}s`): Shown {
  return shown(`${count} ${count === 1 ? one : many}`);
}
