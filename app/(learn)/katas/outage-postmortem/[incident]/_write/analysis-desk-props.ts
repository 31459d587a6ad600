/** What an incident's page gives its desk. */
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { AttemptRow } from '#domain/work/history/attempts.ts';
import type { WritingRow } from '#domain/work/writing/versions.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import type { Lock } from '#server/cohorts/assignment/start-conditions.ts';
import type { Feedback } from '#server/work/writing/keys.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import type { PromptParts } from '#ui/prompt/prompt-view.tsx';
import type { Person } from '#ui/shell/account-menu.tsx';

export interface AnalysisDeskProps {
  account: string;
  person: Person;
  kata: Kata;
  kataLine: ReactNode;
  incident: { slug: string; title: string };
  /** Why no new attempt may start. Null if one may. */
  closed: string | null;
  grades: readonly OwnGrade[];
  /** The ids of the learner's cohorts in which this incident earns no points. */
  withoutPoints: readonly string[];
  /** Homework without a clock gives points for an analysis of this incident. */
  practiceEarns: boolean;
  titles: IncidentTitles;
  /** This incident's open attempt, or its newest one if that expired. Otherwise null. */
  attempt: PageAttempt | null;
  /** Practice is open, but the address asks for the start page. */
  about: boolean;
  /** The mode that the address asks the form to offer first. */
  asked: Mode | null;
  /** An instructor reviews this learner's work. */
  inCohort: boolean;
  feedback: Feedback;
  /** The learner has seen this incident's key, or used their timed try at it. */
  sawKey: boolean;
  /** They have done neither for any incident. */
  isBeginner: boolean;
  work: Work;
  /** An open attempt on another incident. */
  elsewhere: { incident: string | null; mode: Mode } | null;
  /** This incident's ended attempts, newest first. */
  attempts: readonly AttemptRow[];
  /** The learner's latest attempt at any incident. */
  latest: Pick<AttemptRow, 'number'> | undefined;
  /** Time granted to this learner in advance, on top of the kata's limit. */
  extraMinutes: number;
  /** Null unless the learner's cohorts have locked the kata. */
  lock: Lock | null;
  /** The analysis that the expired attempt submitted, or else the last attempt. */
  submitted: Pick<WritingRow, 'id' | 'state' | 'words'> | null;
  /** The standard's next step after an attempt, unless that is another analysis. */
  step: NextBestStep | null;
  /** Another analysis of this incident would not count. */
  countsAlready: boolean;
  /** The report's text is stored, so quotations can be checked. */
  stored: boolean;
  opening: ReactNode;
  facts: ReactNode;
  /** Only an incident from the catalogue has a summary of ours, and sources for it. */
  sources: ReactNode;
  prompt: PromptParts;
  hints: readonly ReactNode[];
}
