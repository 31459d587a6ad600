/** What the judge needs of a language: it admits a source, and says how a sandbox process makes a guest of it. */
import type { z } from 'zod';
import type { ExportKind } from '../../contract/judge-session.ts';
import type { JudgedKata } from '../../contract/judged-kata.ts';
import type { Language } from '../../contract/languages.ts';
import type { rejectedSchema } from '../../contract/verdict.ts';
import type { SourcePositions } from './admission/source-positions.ts';
import type { Program } from './program.ts';

export interface Engine {
  /** How many times the CPU time of one execution a whole job may take. Default: `patience`. */
  patience?: number;
  /**
   * Makes the engine ready for a kata. Returns a hash of everything outside the judge's script that can change a
   * verdict, or undefined if there is nothing.
   */
  versionFor(kata: JudgedKata): Promise<string | undefined>;
  /** Runs none of the learner's code. Rejects only if the engine itself fails. */
  admit(submitted: Submitted): Promise<Admission>;
  /** Adds advice to a rejection that came only from the sandbox process. */
  explain?(rejection: Rejection, source: string): Rejection;
}

interface Submitted {
  kata: JudgedKata;
  language: Language;
  /** Within the size limit. */
  source: string;
  exports: Readonly<Record<string, ExportKind>>;
}

export type Rejection = z.infer<typeof rejectedSchema>;
export type Admission = { kind: 'admitted'; program: Program; positions: SourcePositions } | Rejection;
