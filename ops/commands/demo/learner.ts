/** A demo learner while their term is being generated. */
import type { SpottingAnswer } from '#content/spotting/next-stories.ts';
import type { Rows } from '#domain/work/demo/write-term.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Approach } from './programs.ts';

export interface Learner {
  id: string;
  cohortId: string;
  instructorId: string;
  random: Random;
  /** Collects everything that they do. */
  rows: Rows;
  /** How this learner writes a kata. */
  approachTo(kata: string): Approach;
  /** 1, 2, 3… for attempts of a kata. */
  nextNumber(kata: string): number;
  contentHashes: Readonly<Record<string, string>>;
  spotted: SpottingAnswer[];
  /** More or fewer tries than usual, as a factor. */
  tries: number;
  /** One of their solutions arrives in one paste. */
  pastes: boolean;
  /** All their work ends by then, except their open attempt. */
  until: Date;
  /** Last midnight. The instructor has reviewed the texts that had waited long enough by then. */
  today: Date;
  now: Date;
}

/** What a learner does in one go. */
export type DemoStep = (learner: Learner, startedAt: Date) => void;
