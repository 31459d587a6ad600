/** What a kata's page gives its workbench. */
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import type { StartConditions } from '#server/cohorts/assignment/start-conditions.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import type { NoteHint } from '#ui/attempt/hints/send-hints.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import type { StartActions } from '#ui/attempt/start/use-start.ts';
import type { AttemptActions } from '#ui/attempt/use-attempt.ts';
import type { Materials } from '#ui/editor/mount/editor-handle.ts';
import type { PromptParts } from '#ui/prompt/prompt-view.tsx';
import type { Person } from '#ui/shell/account-menu.tsx';
import type { PaneLayout } from '../layout/pane-layout.ts';
import type { Asked } from './asked.ts';
import type { Onward } from './select-onward.ts';
import type { ShownSubmission } from './select-shown.ts';

/** What a learner reads about a kata, in one language's words. */
export interface RenderedTexts {
  prompt: PromptParts;
  contract: ReactNode;
  hints: readonly ReactNode[];
  /** Empty except in practice. */
  steps: readonly RenderedStep[];
}

export interface RenderedStep {
  /** Code is in backticks. */
  title: string;
  hint: number | null;
  /** What to look at in the failure that the step opens with. */
  look?: ReactNode;
  /** The recipe: what to write. */
  body: ReactNode;
}

/** Everything of a kata that differs between families of languages. */
export interface FamilyTexts extends Materials {
  /** Null while they are hidden. */
  rendered: RenderedTexts | null;
  /** The contract to read, which from memory has no comments. */
  listing: ReactNode;
}

export type TextsByLanguage = Partial<Record<Language, FamilyTexts>>;

export interface WorkbenchProps {
  account: string;
  person: Person;
  kata: Kata;
  /** For the start page. */
  kataLine: ReactNode;
  /** The attempt that accepts work, if any. */
  attempt: PageAttempt | null;
  /** The editor's initial contents. */
  work: Work;
  /** Only for the languages in use: see `useTexts`. */
  texts: TextsByLanguage;
  /** The opening and the first level's card. Null on a workbench, and while the task is hidden. */
  opening: ReactNode;
  /** This kata's attempts, newest first. */
  attempts: readonly AttemptRow[];
  onward: Onward | null;
  /** Whether the solutions are open to this person as an instructor. */
  teaches: boolean;
  /** Whether practice may lead to the solutions before a pass. Their own page applies the whole policy. */
  solutionsOpen: boolean;
  /** Time granted to this learner in advance, on top of the kata's limit. */
  extraMinutes: number;
  /** Whether the learner has instructors to ask for help now. */
  canAsk: boolean;
  /** What the learner's courses say about this kata. */
  conditions: StartConditions;
  /** The exams that the learner may start now (contract/exam/due.ts). Null if the page need not watch for others. */
  dueMark: string | null;
  /** In an exam, only its own. */
  grades: readonly OwnGrade[];
  /** The learner has seen the key to the kata's argument, so a new one earns no points. Never set in an exam. */
  argumentIsForfeit?: boolean;
  /** Set if the newest attempt is an instructor's trial of an exam. */
  trial: ExamOffer | null;
  /** The mode and language in the URL. The page offers them first, but never starts an attempt by itself. */
  asked: Asked;
  /** Whether the URL asks for the start page although practice or overtime is open. */
  about: boolean;
  layout: PaneLayout;
  shown: ShownSubmission | null;
  /** Whether the URL names the shown submission. */
  named: boolean;
  /** Whether the start page unfolds the shown submission's verdict. */
  verdictFirst: boolean;
  submissions: readonly SubmissionRow[];
  actions: AttemptActions & StartActions & { openHint: NoteHint };
}
