/** A payments run's result as a person reads it in a terminal. */
import { shown } from '#ops/commands/grade/paint.ts';
import { cut, outcomeText } from '../outcome-text.ts';
import type { Result } from '../outcome.ts';
import { type Findings, movedTwice, type Movement } from './findings.ts';

/** The whole result, without a newline at its end. */
export function resultText(result: Result<Findings>, colours: boolean): string {
  const words = {
    passed: 'money moved at most once per payment, and every answer fitted.',
    failed: result.violations.some(({ rule }) => rule === movedTwice)
      ? 'money moved more than once for one payment.'
      : 'no money moved twice, but something else went wrong.',
    details: result.steps.length > 0 ? [answerLines(result), moneyLines(result)] : [],
  };
  return outcomeText(result, words, colours);
}

export const movementText = ({ id, amount, currency }: Movement): string =>
  `${amount} ${amount === 1 ? 'cent' : 'cents'} (${shown(currency)}) as ${id}`;

function answerLines({ steps }: Findings): string[] {
  const rows = steps.map(({ key, title, answers }) => {
    const said = answers.map((answer) => `${answer.node} ${answer.kind === 'answered' ? answer.status : answer.kind}`);
    return `  ${key ?? '-'}  ${title.padEnd(30)}${said.join(', ')}`;
  });
  return ['Who answered what, by key:', ...rows];
}

function moneyLines({ charges }: Findings): string[] {
  if (charges.length === 0) return ['No money moved.'];
  const rows = charges.map((charge) => `  ${charge.key ?? '-'}  ${charge.node} charged ${movementText(charge)}`);
  return ['What money moved:', ...cut(rows)];
}
