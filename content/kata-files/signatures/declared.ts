/** What each language's signatures are derived from. Patterns can read it, because our formatters have laid it out. */
export interface Declared {
  slug: string;
  /** Without comments, as is the `starter`. */
  contract: string;
  starter: string;
  /** Whether an attempt from memory asks for a declaration of this name. */
  isAsked(name: string): boolean;
}

/** Those of the names that the code uses, sorted. */
export const usedIn = (code: string, names: readonly string[]): string[] =>
  names.filter((name) => new RegExp(`\\b${name}\\b`).test(code)).sort();
