/** Says what happened in the visible scenario: the harm that a public check found, or else the money and the answers. */
import type { RunSummary } from '#contract/verdict/run-report.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import { mark, summarised } from '#grader/kit/world/summary.ts';
import type { History } from '../history.ts';
import { moneyText, Name, name } from '../phrases.ts';
import type { Run } from '../runs.ts';
import { failedChecks } from './checks.ts';
import { evidenceOf } from './evidence.ts';

/** The scenario's requests, and the statuses that each may get when nothing fails. */
const roles = [
  { role: 'the payment', statuses: [200, 201] },
  { role: 'its duplicate', statuses: [200, 201, 409] },
  { role: 'a later retry', statuses: [200, 201] },
];

export function summaryOf(history: History): RunSummary {
  const { runs, ledger } = history;
  const [failed] = failedChecks(evidenceOf(history, ({ end }) => end));
  const third = ledger[2];
  if (failed?.check === 'charged-twice' && third)
    return summarised(
      'harm',
      `Charged ${ledger.length} times`,
      failed.found,
      finding`A third charge followed${mark(third.effectIn!)}.`,
    );
  if (failed) return summarised('harm', failed.harm, failed.found);
  const answers = runs.map(answerTo);
  const [charge] = ledger;
  if (!charge?.moved) return summarised('short', 'Nothing was charged', ...answers);
  const money = finding`The card was charged ${moneyText(charge.moved.amount, charge.moved.currency)}${mark(charge.effectIn!)}.`;
  const odd = runs.find(
    ({ index, end }) => end.kind !== 'answered' || !roles[index]!.statuses.includes(end.response.status),
  );
  return odd
    ? summarised('short', `Charged once, but ${name(odd)} got ${statusOf(odd)}`, money, ...answers)
    : summarised('fine', 'Charged once', money, ...answers);
}

const statusOf = ({ end }: Run) => (end.kind === 'answered' ? end.response.status : 'no answer');

const answerTo = (run: Run): Finding =>
  finding`${Name(run)}, ${roles[run.index]!.role}, got ${statusOf(run)}${mark(run.endedIn)}.`;
