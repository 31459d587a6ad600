/** Tells a learner when an incident's key opens, and what seeing it costs. Pure. */
import { barSentence } from '#content/katas/outage-postmortem/claims.ts';
import { isAddedIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { listedNames } from '#ui/text/listed-names.ts';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';

type Page = Pick<AnalysisDeskProps, 'incident' | 'feedback' | 'sawKey' | 'inCohort' | 'grades'>;

export function keyWarning({ inCohort, feedback }: Page): string {
  if (feedback.forfeitsIn.length > 0)
    return 'Once you have seen a model answer, a new or revised analysis of this incident earns no points. What you have submitted so far still counts.';
  return inCohort
    ? 'Once you have seen a model answer, a timed analysis of this incident counts only if an instructor accepts it, and they are told that you saw it.'
    : 'Once you have seen a model answer, a timed analysis of this incident can’t be accepted. For the completion standard, you then need other incidents.';
}

/** Null unless the learner has seen the key, and that costs a new analysis its points. */
export function forfeitWarning({ feedback, grades }: Page): string | null {
  const lost = grades.filter(({ cohortId }) => feedback.isSeen && feedback.forfeitsIn.includes(cohortId));
  if (lost.length === 0) return null;
  const names = listedNames([...new Set(lost.map(({ cohort }) => cohort ?? 'your course'))]);
  return `You’ve seen this incident’s model answers, so a new analysis of it earns no points in ${names}.`;
}

/** Whether seeing the key would cost points that the learner can still earn with this incident. */
export const risksPoints = ({ feedback }: Page): boolean => !feedback.isSeen && feedback.forfeitsIn.length > 0;

/** Whether the site's check of the claims stands in for a reviewer. */
export const isJudgedByKey = ({ incident, inCohort }: Page): boolean => !isAddedIncident(incident.slug) && !inCohort;

/** Whether a timed analysis could not be accepted, however good. */
export const isSpent = (page: Page): boolean => isJudgedByKey(page) && page.sawKey;

export const practiceWords = ({ feedback }: Page): string =>
  ({
    open: 'Get feedback on each answer as you go.',
    closed: 'Leave and come back at any time. The model answers are closed.',
    none: 'Leave and come back at any time.',
  })[feedback.kind];

/** Null unless the claims decide. */
export const barWords = (page: Page): string | null =>
  isJudgedByKey(page) && !page.sawKey ? `${barSentence} The claims that you first submit decide.` : null;
