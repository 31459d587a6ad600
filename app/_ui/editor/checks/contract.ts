/**
 * Presents the kata's contract to the language service, so that a solution can import it as './<slug>' and have its
 * exports checked against it. These functions only produce text, which the worker receives as extra libraries.
 */
import { fileNameIn, type Language } from '#contract/language/languages.ts';

/**
 * Paths in the language service's virtual file system. Each language has its own folder, so './solution' is never
 * ambiguous.
 */
const folderOf = (language: Language): string => `file:///${language}`;
export const solutionPath = (language: Language): string => `${folderOf(language)}/${fileNameIn(language, 'solution')}`;
export const contractPath = (language: Language, slug: string): string => `${folderOf(language)}/${slug}.d.ts`;
export const checkPath = (language: Language): string => `${folderOf(language)}/contract-check.ts`;
export const globalsPath = (language: Language): string => `${folderOf(language)}/globals.d.ts`;

/** The names of the values (not the types) that the contract requires a solution to export, in order. */
export function exportedNames(contract: string): string[] {
  const declarations = contract.matchAll(
    /^export declare (?:abstract class|class|function|const|let) ([A-Za-z_$][\w$]*)/gm,
  );
  return [...new Set([...declarations].map((match) => match[1]!))];
}

/** Lines before the first name's line in `checkText`. */
const preambleLines = 1;

/** A module that compiles only if the solution's exports match the contract. Line n + 1 checks the nth name. */
export function checkText(slug: string, names: readonly string[]): string {
  const lines = names.map((name) => `export const ${name}: typeof import('./${slug}').${name} = solution.${name};`);
  return [`import * as solution from './solution';`, ...lines, ''].join('\n');
}

/** One message from the language service. */
export interface Diagnostic {
  code: number;
  /** The line on which it starts, from 0. */
  line: number;
  message: string;
}

export type ContractProblem = { kind: 'missing'; name: string } | { kind: 'differs'; name: string; message: string };

/**
 * These codes mean a missing export: “Property does not exist” (2339, or 2551 with a suggestion) and “is not a module”
 * (2306).
 */
const missingCodes = new Set([2339, 2551, 2306]);

/** Turns the diagnostics for `checkText` into problems with exports, at most one per name. */
export function readContractProblems(names: readonly string[], diagnostics: readonly Diagnostic[]): ContractProblem[] {
  if (diagnostics.some(({ code, line }) => line < preambleLines && missingCodes.has(code)))
    return names.map((name) => ({ kind: 'missing', name }));
  return names.flatMap((name, index): ContractProblem[] => {
    const found = diagnostics.find(({ line }) => line === index + preambleLines);
    if (!found) return [];
    return [
      missingCodes.has(found.code) ? { kind: 'missing', name } : { kind: 'differs', name, message: found.message },
    ];
  });
}
