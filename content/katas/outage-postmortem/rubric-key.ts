import type { ClaimKey, ClaimVerdict, QuestionKey } from '#content/prose/claim-verdicts.ts';
import type { Rubric, RubricLine, Rubrics } from '#content/prose/rubric.ts';
import type { Key } from './keys/key.ts';
import { keyOf } from './keys/keys.ts';
import { isAddedIncident } from './own-incident.ts';
import { questions } from './questions.ts';

const explanation: Rubric = {
  lines: [
    {
      id: 'assumption',
      text: 'It looks for what the design took for granted about the network, failures, time or who decides.',
      lookFor: ['an assumption, not a culprit or a trigger'],
    },
    {
      id: 'violation',
      text: 'It names the moment or fact that disproved the assumption.',
      lookFor: ['what happened versus what was assumed', 'facts from the report'],
    },
    {
      id: 'concept',
      text: 'It names that gap, so it can be recognised elsewhere.',
      lookFor: ['a concept, a model, a fallacy', 'relevance beyond this one outage'],
    },
  ],
  model:
    'Find what the design assumed about failures, time or the network, find the moment in the report that disproved it, and give the gap between the two its textbook name.',
  traps: ['The root cause is a person’s mistake.', 'Find the first thing that broke.', 'Retell the timeline.'],
};

type Written = Key['questions'][number];

/** One line per question, because a reviewer marks an analysis answer by answer. */
const lineOf = ({ answer, lookFor }: Written, index: number): RubricLine => ({
  id: `q${index + 1}`,
  topic: questions[index]!.question,
  text: answer,
  lookFor,
});

const judgedAs = (verdict: ClaimVerdict, reasons: [choice: string, why: string][]): ClaimKey =>
  Object.fromEntries(reasons.map(([choice, why]) => [choice, { verdict, why }]));

/** The model answer gives the reason for a right choice. */
const questionKeyOf = ({ right, defensible, tempting, answer, quote }: Written): QuestionKey => ({
  claimKey: {
    ...judgedAs(
      'right',
      right.map((choice) => [choice, '']),
    ),
    ...judgedAs('defensible', Object.entries(defensible)),
    ...judgedAs('wrong', Object.entries(tempting)),
  },
  answer,
  quote: quote?.text,
});

/**
 * What the questions' guidance asks of any analysis. It says nothing about the incident, so it serves for a personal
 * one, and for a learner who has left the cohort that set one.
 */
const general: Rubric = {
  lines: [
    {
      text: 'It names the fallacy that the design relied on, and the quotation supports it.',
      lookFor: ['one of the eight, or an argued “none”', 'why this line shows it'],
    },
    {
      text: 'It says which failures the design expected, and how the real one differed.',
      lookFor: ['the assumption and the failure, kept apart', 'a figure from the report'],
    },
    {
      text: 'It says whether clocks, durations or the order of events mattered, and how.',
      lookFor: ['which of the three it means', 'a reason, even for a no'],
    },
    {
      text: 'It names the failure detector that mattered most, and judges it.',
      lookFor: ['what it concluded, when, and who acted on it', 'a figure that backs the judgement'],
    },
    {
      text: 'It says whether parties had to agree on a value or a leader, and whether they did.',
      lookFor: ['safety and progress, kept apart', 'who decided instead, if there was no such mechanism'],
    },
    {
      text: 'It turns two concepts into steps of a runbook.',
      lookFor: ['who does what, and when', 'only steps that would have changed this outage'],
    },
  ].map((line, index) => ({ id: `q${index + 1}`, topic: questions[index]!.question, ...line })),
  model: '',
  traps: [],
};

function analysis(incident: string): Rubric | undefined {
  if (isAddedIncident(incident)) return general;
  const key = keyOf(incident);
  return (
    key && { lines: key.questions.map(lineOf), model: '', traps: key.traps, keys: key.questions.map(questionKeyOf) }
  );
}

export const rubrics: Rubrics = { explanation, analysis };
