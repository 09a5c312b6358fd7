/** Keeps a law's id stable when its title changes. */
import type { law } from "raftlab/kit";

type Law = ReturnType<typeof law>;

/** Returns the law with an explicit id. By default the id comes from the title, but JSON reports and stored grades rely on it. */
export function withId(id: string, titled: Law): Law {
  return { ...titled, name: id };
}
