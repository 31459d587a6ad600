/** What the judge needs to know of a kata. */
export interface JudgedKata {
  slug: string;
  /** The number of schedules, unless a request names another. */
  schedules: number;
  /** The absolute path of the module that default-exports its `Suite`. */
  suiteFile: string;
  /** The absolute path of the module that default-exports its `StaticChecks`, if it has any. */
  staticFile?: string;
  /** Like `suiteFile`, for each part that can be judged alone, by the part's name. */
  parts?: Readonly<Record<string, string>>;
}
