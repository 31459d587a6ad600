/** Tells a learner when an incident's key opens, and what seeing it costs. Pure. */
import { barSentence } from '#content/katas/outage-postmortem/claims.ts';
import { isAddedIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';

type Page = Pick<AnalysisDeskProps, 'incident' | 'feedback' | 'sawKey' | 'inCohort'>;

export const keyWarning = (inCohort: boolean): string =>
  inCohort
    ? 'Once you have seen a model answer, a timed analysis of this incident counts only if an instructor accepts it, and they are told that you saw it.'
    : 'Once you have seen a model answer, a timed analysis of this incident can’t be accepted. For the standard, you then need other incidents.';

/** Whether the site's check of the claims stands in for a reviewer. */
export const isJudgedByKey = ({ incident, inCohort }: Page): boolean => !isAddedIncident(incident.slug) && !inCohort;

/** Whether a timed analysis could not be accepted, however good. */
export const isSpent = (page: Page): boolean => isJudgedByKey(page) && page.sawKey;

export const practiceWords = ({ feedback }: Page): string =>
  ({
    open: 'Get feedback on each answer as you go.',
    closed: 'This incident earns points, so you see its model answers only once your analysis is accepted.',
    none: 'Leave and come back at any time.',
  })[feedback.kind];

/** Null unless the claims decide. */
export const barWords = (page: Page): string | null =>
  isJudgedByKey(page) && !page.sawKey ? `${barSentence} The claims that you first submit decide.` : null;
