/** What the judge needs of a language: it admits a source, and says how a sandbox process makes a program of it. */
import type { z } from 'zod';
import type { ExportKind } from '#contract/judge/judge-session.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { Inspection } from '#contract/language/inspection.ts';
import type { Language } from '#contract/language/languages.ts';
import type { rejectedSchema } from '#contract/verdict/verdict.ts';
import type { AdmittedProgram } from './admitted-program.ts';

export interface Engine {
  /** How many times the CPU time of one execution a whole job starts with. Default: see limits.ts. */
  cpuFactor?: number;
  /**
   * Makes the engine ready for a kata. Returns a hash of everything outside the judge's script that can change a
   * verdict, or undefined if there is nothing.
   */
  versionFor(kata: JudgedKata): Promise<string | undefined>;
  /** Runs none of the learner's code. Rejects only if the engine itself fails. */
  admit(submitted: Submitted): Promise<Admission>;
  /** Reports what `admit` would object to, for an engine whose checker cannot run in the browser. */
  inspect?: (submitted: Submitted) => Promise<Inspection>;
  /** Adds advice to a rejection that came only from the sandbox process. */
  explain?(rejection: Rejection, source: string): Rejection;
}

export interface Submitted {
  kata: JudgedKata;
  language: Language;
  /** Within the size limit. */
  source: string;
  exports: Readonly<Record<string, ExportKind>>;
}

export interface SourcePositions {
  /** Maps a position in the admitted program to the learner's source, if possible. Lines and columns count from 1. */
  original(line: number, column: number): { line: number; column: number } | undefined;
  /** Converts every `solution:LINE:COLUMN` in a text to the learner's numbering. */
  rewrite(text: string): string;
  /** The learner's name for the function that has this name and position in the admitted program, if they gave it one. */
  nameOf(name: string, line: number, column: number): string | undefined;
  /** Replaces `original` for a function whose position a facade may not know, and then gives as line 1. */
  definitionOf?(name: string): number | undefined;
  /** The line on which the learner defines that class, if `definitionOf` finds only functions. */
  classLineOf?(name: string): number | undefined;
  /** The line of the learner's source on which that function starts, if the engine is certain of it. */
  startOf?(name: string, line: number): number | undefined;
}

export type Rejection = z.infer<typeof rejectedSchema>;
/** `formatted` is for static checks, if only the engine has the language's formatter. */
type Admission =
  | { kind: 'admitted'; program: AdmittedProgram; positions: SourcePositions; formatted?: string | undefined }
  | Rejection;
