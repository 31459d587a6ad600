/** Tells a learner when an incident's key opens, and what seeing it costs. Pure. */
import { barSentence } from '#content/katas/outage-postmortem/claims.ts';
import { isAddedIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';

type Page = Pick<AnalysisDeskProps, 'incident' | 'feedback' | 'sawKey' | 'inCohort'>;

export const keyWarning = (inCohort: boolean): string =>
  inCohort
    ? 'Once you have seen the key, a timed analysis of this incident counts only if an instructor accepts it, and they are told that you saw it.'
    : 'Once you have seen the key, a timed analysis of this incident no longer counts towards the standard. The other incidents still do.';

/** Whether the site's check of the claims stands in for a reviewer. */
export const isJudgedByKey = ({ incident, inCohort }: Page): boolean => !isAddedIncident(incident.slug) && !inCohort;

/** Whether a timed analysis could not be accepted, however good. */
export const isSpent = (page: Page): boolean => isJudgedByKey(page) && page.sawKey;

export const practiceWords = ({ feedback }: Page): string =>
  ({
    open: 'Check each answer against the key as you go.',
    closed: 'This incident earns points, so its key opens only once your analysis is accepted.',
    none: 'Leave and come back at any time.',
  })[feedback.kind];

/** Null unless the claims decide. */
export const barWords = (page: Page): string | null =>
  isJudgedByKey(page) && !page.sawKey ? `${barSentence} Each incident gives you one try.` : null;
