/** A verdict's one fold: other counterexamples, the events, the rules, and the inputs that reproduce it. */
import type { ReactNode } from 'react';
import type { RuleNotes } from '#contract/job/progress.ts';
import { counted } from '#contract/text/counted.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import { type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import { violationsShown } from '#contract/verdict/violations.ts';
import { Fold } from '../controls/fold.tsx';
import { countRules } from './rule-groups.ts';
import { RuleList } from './rule-list.tsx';
import { count, coverageLabel } from './words.ts';

interface DetailsProps {
  verdict: Verdict;
  notes?: RuleNotes;
  /** The events of the counterexample above the fold, if there is one. */
  table: ReactNode;
  /** How many counterexamples `children` lists. */
  further: number;
  children: ReactNode;
}

export function Details({ verdict, notes, table, further, children }: DetailsProps) {
  const { schedules, events, seed, suite, version, traceHash } = verdict;
  if (schedules === 0 && suite === '') return null;
  const ids = { Seed: String(seed), 'Kata version': String(version ?? ''), Suite: suite, Trace: traceHash };
  return (
    <div className="verdict-folds">
      <Fold
        title="Details"
        aside={further > 0 ? counted(further, table ? 'more counterexample' : 'counterexample') : undefined}
      >
        {children}
        {table && <h3 className="quiet-h">Events as a table</h3>}
        {table}
        {!isUnfinished(verdict) && <RuleList verdict={verdict} notes={notes} />}
        <dl className="verdict-figures">
          {schedules > 0 && (
            <>
              <Figure name="Executions">{count(schedules)}</Figure>
              <Figure name="Events">{count(events)}</Figure>
              <Rules verdict={verdict} notes={notes} />
            </>
          )}
          {Object.entries(ids).map(
            ([name, id]) =>
              id !== '' && (
                <Figure key={name} name={name}>
                  <code translate="no">{id}</code>
                </Figure>
              ),
          )}
        </dl>
        <Coverage kata={verdict.kata} coverage={verdict.coverage} />
      </Fold>
    </div>
  );
}

function Rules({ verdict, notes }: Pick<DetailsProps, 'verdict' | 'notes'>) {
  if (verdict.kind !== 'failed' && verdict.kind !== 'passed') return null;
  const rules =
    verdict.kind === 'failed'
      ? (countRules(verdict, notes, 'broken') ?? brokenAtLeast(verdict))
      : (countRules(verdict, notes, 'held') ?? verdict.invariants);
  return (
    <Figure name={verdict.kind === 'failed' ? 'Rules broken' : 'Rules passed'}>
      {rules} <span className="unit">of {verdict.invariants}</span>
    </Figure>
  );
}

/** An older verdict knows only the violations that it had room for. */
function brokenAtLeast(verdict: Verdict): string {
  const shown = violationsOf(verdict).filter(({ bonus }) => !bonus).length;
  return shown >= violationsShown ? `${shown}+` : String(shown);
}

function Figure({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

function Coverage({ kata, coverage }: Pick<Verdict, 'kata' | 'coverage'>) {
  const rows = Object.entries(coverage);
  if (rows.length === 0) return null;
  return (
    <>
      <h3 className="quiet-h">What these executions covered</h3>
      <dl className="reached">
        {rows.map(([name, times]) => (
          <div key={name}>
            <dt>{coverageLabel(kata, name)}</dt>
            <dd>{count(times)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
