/** Prepares a contract for a pane of any width. Pure. */
import type { Language } from '#contract/language/languages.ts';

/** The break before a comment's line that continues a paragraph or a list item, as gofmt indents them. */
const continuation = /(?<=^\t*\/\/ +\S.*)\n\t*\/\/ (?: {4})?(?=\S)/gm;

const docstring = /^( *)"""[^]*?"""/gm;

/** A paragraph continues at the docstring's own indentation, and a list item two columns further in. Code lies deeper. */
const flowingDocstring = (text: string, indent: string): string =>
  text.replace(new RegExp(`(?<=\\S)\\n${indent}(?: {2})?(?=\\S)(?!- |""")`, 'g'), ' ');

/**
 * Joins the lines of each paragraph in Go's comments and Python's docstrings. A narrow pane would otherwise wrap them a
 * second time, which leaves ragged lines, and `//` within sentences.
 */
export function flowingContract(language: Language, contract: string): string {
  if (language === 'python') return contract.replace(docstring, flowingDocstring);
  return language === 'go' ? contract.replace(continuation, ' ') : contract;
}
