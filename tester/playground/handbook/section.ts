/** A section of the handbook, as stored in the search index. */
export interface FoundSection {
  /** The address relative to the site's root: `labs/2a/README.html#why`. */
  link: string;
  /** The page's title. */
  page: string;
  heading: string;
  text: string;
}
