/** Prepares a contract for a pane of any width. Pure. */
import type { Language } from '#contract/language/languages.ts';

/** The break before a comment's line that continues a paragraph or a list item, as gofmt indents them. */
const continuation = /(?<=^\t*\/\/ +\S.*)\n\t*\/\/ (?: {4})?(?=\S)/gm;

/** Joins the lines of each paragraph in Go's comments. A narrow pane would otherwise show `//` within sentences. */
export const flowingContract = (language: Language, contract: string): string =>
  language === 'go' ? contract.replace(continuation, ' ') : contract;
