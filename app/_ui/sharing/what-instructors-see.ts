/**
 * What a cohort's instructors and the operator see of its learners. The join page, the question on the home page and
 * the settings all show these lists, so learners agree to exactly what the settings say. If you show instructors more,
 * add it here and ask learners again. An exam asks for itself, beside its button.
 */

/** Seen for every learner in an open cohort, whether or not they share their work. */
export const seenOfEveryLearner = [
  'your name and email address',
  'the analyses, arguments and sentences you submit, which they review, whether you had seen their model answers, and the title and link of any outage that you chose yourself',
  'your open attempt and its remaining time, so that they can add minutes',
  'any exam that you start for this cohort: its saved versions, submissions, verdicts and grade, which of your browsers had it open when, and whether you have practised its kata since',
] as const;

/** Seen for learners who share their work (domain/work/access/sharing.ts). */
export const seenOfSharedWork = [
  'where you stand on each requirement, with your times and number of tries',
  'every attempt: its times, saved versions, opened hints and added minutes',
  'every submission: its code, its verdict, the rules it broke, and how much of it was pasted at once',
  'the questions you ask them about a submission, on which they can also comment',
  'when you last worked, and whether you seem stuck',
  'the levels you win in Break it, and in how many moves',
] as const;

export const neverSeen =
  'They never see your password, runs of the visible scenario, or sentences and reviews that you haven’t submitted.';

/** How far sharing reaches: into the past and to whom, and outside the site. */
export const reachOfSharing = {
  before:
    'This includes work from before you joined. The operator of this site sees the same, except outages that you chose yourself.',
  outside: 'They can export what they see, and may show your counterexamples in class without your name.',
} as const;

/** What outlasts a membership (domain/work/access/sharing.ts). Every page that asks says this first. */
export const whatStays =
  'If you leave or are removed, the cohort’s instructors still see your grades, and what you submitted as a member: your code for any kata that the course sets, and your written work. They also keep any exam that you sat there, with its saved versions. They see no later work unless you rejoin. While the cohort is archived, they see only your final grades, and how restoring it would change them.';

/** The same for a learner who has not agreed to that. */
export const whatStaysOnEarlierTerms =
  'Once you leave, you have no grades there, and its instructors see only the analyses, arguments and sentences you submitted before leaving. The exception is an exam that you sat there, which stays with its grade. While the cohort is archived, they see none of your work.';
