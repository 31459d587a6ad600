/**
 * What a learner may claim on each question. Every incident has the same choices, so they give nothing away. Many outages
 * share a textbook label, such as “too slow”, so a choice adds a fact that only a reader of the report can know.
 */
import type { ConceptId } from '#content/concepts/concept.ts';
import { concepts } from '#content/concepts/concepts.ts';
import { eightFallacies } from '#content/concepts/fallacies.ts';
import type { Question } from './questions.ts';

export interface Choice {
  /** Unique across the questions. Analyses and instructors' keys store it, so never reuse it. */
  id: string;
  name: string;
  /** It is part of the claim. */
  fact?: string;
  /** Where a learner who chose it wrongly can read more. */
  concept: ConceptId;
}

/** `concept` is for those choices that name none of their own. */
const about = (concept: ConceptId, list: readonly (Omit<Choice, 'concept'> & Partial<Choice>)[]): Choice[] =>
  list.map((choice) => ({ concept, ...choice }));

const fallacyIds = [
  'reliable',
  'latency',
  'bandwidth',
  'secure',
  'topology',
  'administrator',
  'transport',
  'homogeneous',
];

export const choices: Readonly<Record<Question['id'], readonly Choice[]>> = {
  fallacy: about('fallacies', [
    ...eightFallacies.map((name, index) => ({ id: fallacyIds[index]!, name })),
    { id: 'no-fallacy', name: 'None of the eight fits' },
  ]),
  'failure-model': about('failure-models', [
    { id: 'silent-is-dead', name: 'A silent part has crashed', fact: 'But it was alive, and only cut off or paused.' },
    { id: 'clean-stop', name: 'A part either works or stops', fact: 'But it limped on, slow or half working.' },
    { id: 'clean-restart', name: 'A crashed part restarts intact', fact: 'But the crash left its saved state wrong.' },
    { id: 'good-data', name: 'No part supplies bad data', fact: 'But a bad value or file was trusted.' },
    { id: 'separate-sites', name: 'Sites fail independently', fact: 'But several relied on one building or link.' },
    {
      id: 'separate-copies',
      name: 'Copies of a program fail one at a time',
      fact: 'But they all hit the same bug or limit.',
    },
    {
      id: 'safe-operators',
      name: 'No operator’s slip can do much harm',
      fact: 'But one command removed the wrong things.',
    },
    { id: 'bounded-load', name: 'Load stays within capacity', fact: 'But too much work started the outage.' },
  ]),
  time: about('timing-models', [
    {
      id: 'clock',
      name: 'A clock misled',
      fact: 'It jumped, drifted or showed the wrong time.',
      concept: 'physical-clocks',
    },
    {
      id: 'expiry',
      name: 'Something expired',
      fact: 'A certificate, lease or the like reached its date.',
      concept: 'physical-clocks',
    },
    { id: 'delay', name: 'A delay broke the design', fact: 'Messages or writes took longer than it allowed for.' },
    {
      id: 'order',
      name: 'The order of events mattered',
      fact: 'Changes raced, or two histories diverged.',
      concept: 'happens-before',
    },
    { id: 'long-recovery', name: 'Only the recovery’s length', fact: 'Restarting or restoring the system took hours.' },
    { id: 'no-time', name: 'Time played no part', fact: 'None of the other five applies.' },
  ]),
  detector: about('failure-detectors', [
    { id: 'aggressive', name: 'Too aggressive', fact: 'It gave up on a part that still worked.' },
    { id: 'late', name: 'Too slow, by minutes or hours', fact: 'The first alarm came well after the trouble began.' },
    { id: 'unnoticed', name: 'Too slow, by days or more', fact: 'A part had long been failing, and nothing said so.' },
    { id: 'blinded', name: 'Blinded', fact: 'The outage took down the responders’ own monitoring.' },
    { id: 'unhelpful', name: 'Correct but unhelpful', fact: 'Acting on it did harm, or led the wrong way.' },
    { id: 'blameless', name: 'Not at fault', fact: 'No detector caused the outage or drew it out.' },
  ]),
  consensus: about('consensus', [
    { id: 'agreed', name: 'It decided as designed', fact: 'The machines agreed, and the harm came anyway.' },
    { id: 'no-majority', name: 'It stopped as designed', fact: 'Too few members could take part.', concept: 'quorums' },
    {
      id: 'no-leader',
      name: 'It settled on no leader',
      fact: 'Elections failed, or kept starting again.',
      concept: 'leader-election',
    },
    {
      id: 'two-leaders',
      name: 'Two took charge at once',
      fact: 'Both acted, because fencing was missing or failed.',
      concept: 'leader-election',
    },
    {
      id: 'by-hand',
      name: 'Not involved: people failed over',
      fact: 'They switched to a standby site or server by hand.',
    },
    {
      id: 'no-consensus',
      name: 'Not involved: no failover',
      fact: 'No vote mattered, and no standby replaced the failed part.',
    },
  ]),
  prevention: concepts.map(({ id, name }) => ({ id, name, concept: id })),
};
