/**
 * A kata's public definition. Browsers receive it and `grade` loads it, so it holds plain data and no secrets. The
 * suite, solutions, mutants and rubrics live beside it, and it never imports them.
 */
import type { TrackId } from '#contract/folder/tracks.ts';
import type { Language } from '#contract/language/languages.ts';
import type { EntryId } from '../concepts/concept.ts';
import type { BonusDistinction, KataRequirement } from './requirement.ts';

export interface Kata {
  /** Also names its page's path, and the folder under content/katas of one that we ship. */
  slug: string;
  /**
   * Set if a kata.json describes it. Its contracts are then generated, it has no public world, and its suite.ts runs
   * only in the sandbox.
   */
  inFolder?: true;
  /** Set if a cohort's instructors uploaded it. */
  own?: Ownership;
  /**
   * The slug of the kata whose problem this one repeats on a real service. The two are then one family. A variant
   * follows its kata in the catalogue, and it is never `required`.
   */
  variantOf?: string;
  /**
   * The slug of the kata that this one continues with a new problem. A sequel follows that kata's variants in the
   * catalogue, but is no part of its family: a pass of one says nothing about the other.
   */
  sequelOf?: string;
  /** Its place on the map. A variant hangs on its kata instead, and an own kata stands only in its course. */
  track?: TrackId;
  /** The slugs of the katas that it helps to have solved, apart from `sequelOf`. They advise, and lock nothing. */
  buildsOn?: readonly string[];
  title: string;
  /** A word or two, for chart labels. A variant's is the name of its service. */
  shortTitle: string;
  /** One sentence, at most 80 characters. */
  summary: string;
  /** The time limit of a timed attempt. */
  limitMinutes: number;
  /** The ids of its suite's stages, in order. Partial credit rests on them, so a change here changes grades. */
  stages?: readonly string[];
  /** Empty if learners submit only prose. */
  languages: readonly Language[];
  /** The prose that an attempt submits with the code, or instead of it. */
  prose?: 'argument' | 'analysis';
  /** The technique's original source, as cited below the prompt. */
  source?: string;
  /** The most schedules that a pass plays. A budget of events may end it sooner, and in a folder it always does. */
  schedules: number;
  lineLimit?: LineLimit;
  /**
   * Set if an attempt from memory asks for less than the whole kata. `part` names a suite in its suite/parts, and
   * `asks` completes “You write …”, with code in backticks.
   */
  fromMemory?: { part: string; asks: string };
  /** Set if it has a world/steering, so that learners can take over their counterexamples. */
  steerable?: true;
  /** The concepts that it drills. Their glossary pages link to it once it is open. */
  concepts: readonly EntryId[];
  /** Its rubric is `explanation` in the kata's rubric-key.yaml. A required kata must have both. */
  explanation?: ExplanationTask;
  /**
   * Whether the completion standard covers it. Standings are recomputed from learners' work, so turning this on takes
   * completion away from everyone who has it, though issued records stay. It also needs the next free `requirement`,
   * and Python, or nobody can become Fluent.
   */
  required: boolean;
  /**
   * What a course asks of it, and the standard too if it is `required`. Without one, a course asks for one pass, and
   * the standard only for its explanation.
   */
  requirement?: KataRequirement;
  /** Offered once the kata is open, even if it is optional. */
  distinctions?: readonly BonusDistinction[];
  /**
   * Starters and from-memory signatures that earlier versions shipped, as the first 16 digits of each file's SHA-256.
   * Before you change a released one, add what `sha256sum` prints for it.
   */
  formerStarters?: readonly string[];
}

export interface Ownership {
  /** The cohort's id. */
  cohort: string;
  /** The slug in its kata.json. */
  name: string;
  /** The newest, unless its reader has an attempt with an older contract. */
  version: number;
  withdrawn: boolean;
  showsSolutions: boolean;
  /**
   * Set if it was looked up for a reader. `sat`: an exam keeps it closed, and `awaits` says why. `past`: no course of
   * theirs sets it any more, so they keep only their work.
   */
  access?: 'staff' | 'open' | 'sat' | 'past';
  awaits?: Wait | undefined;
  /** Whether a new attempt would give the reader a newer version than the one that they have. */
  offersNewer?: boolean;
}

/**
 * What an own kata waits for after an exam: the release of its `verdicts` or of `practice`, the last window of the
 * `others`, or the exam in a `copy` of its cohort. Only the wait for `practice` lets a learner see their work.
 */
export type Wait = 'verdicts' | 'practice' | 'others' | 'copy';

/** A limit on one function's length. The contract states it, the judge enforces it and the editor shows it. */
export interface LineLimit {
  function: string;
  /** The function must have fewer lines than this, as line-count.ts counts them. */
  under: number;
}

export interface ExplanationTask {
  question: string;
  /** The audience, which tells the writer what they may assume. It follows a colon, so it starts in lower case. */
  reader: string;
}

/**
 * A public report of a real system that broke some of a kata's rules. A kata's wild.yaml lists them, for after a pass.
 */
export interface WildMistake {
  /** The ids of the rules that this mistake breaks. */
  rules: readonly string[];
  /** One sentence in our own words, which claims no more than the report does. Code is in backticks. */
  what: string;
  /** The link's text: the project, and the report's number. */
  where: string;
  url: string;
}

/** Whether a reader can ever see the kata's solutions. An own kata's reach learners only if its instructors say so. */
export const offersSolutions = ({ own }: Kata): boolean =>
  !own || own.access === 'staff' || (own.access === 'open' && own.showsSolutions);

/** The name by which Python imports a kata's contract: `raft_election`. One word alone could be a keyword or `json`. */
export const pythonModuleOf = (slug: string): string =>
  slug.includes('-') ? slug.replaceAll('-', '_') : `${slug}_kata`;
