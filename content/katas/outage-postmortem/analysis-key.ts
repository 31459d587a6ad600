/** Makes an analysis's rubric from its incident's key. Server only. */
import type { ClaimKey, ClaimVerdict, QuestionKey } from '#content/prose/claim-verdicts.ts';
import { generalLines } from '#content/prose/generated/keys/outages.ts';
import type { Rubric, RubricLine } from '#content/prose/rubric.ts';
import type { Key } from './keys/key.ts';
import { keyOf } from './keys/keys.ts';
import { isAddedIncident } from './own-incident.ts';
import { questions } from './questions.ts';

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
const questionKeyOf = ({ right, whyRight, defensible, tempting, answer, quote }: Written): QuestionKey => ({
  claimKey: {
    ...judgedAs(
      'right',
      right.map((choice) => [choice, '']),
    ),
    ...judgedAs('defensible', Object.entries(defensible)),
    ...judgedAs('wrong', Object.entries(tempting)),
  },
  whyRight,
  answer,
  quote: quote?.text,
});

/** For an incident without a key of ours. It is written in general-key.yaml. */
const general: Rubric = {
  lines: generalLines.map((line, index) => ({ id: `q${index + 1}`, topic: questions[index]!.question, ...line })),
  model: '',
  traps: [],
};

/** Undefined for an unknown incident. */
export function analysisRubric(incident: string): Rubric | undefined {
  if (isAddedIncident(incident)) return general;
  const key = keyOf(incident);
  return (
    key && { lines: key.questions.map(lineOf), model: '', traps: key.traps, keys: key.questions.map(questionKeyOf) }
  );
}
