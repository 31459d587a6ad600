/** The row of numbers under a verdict's heading, and the table of what its schedules reached. */
import type { ReactNode } from 'react';
import type { RuleNotes } from '../../../contract/progress.ts';
import type { Verdict } from '../../../contract/verdict.ts';
import { violationsShown } from '../../../contract/violations-shown.ts';
import { countRules } from './rule-groups.ts';
import { count, coverageLabel } from './words.ts';

interface FiguresProps {
  verdict: Verdict;
  notes?: RuleNotes;
}

export function Figures({ verdict, notes }: FiguresProps) {
  if (verdict.schedules === 0) return null;
  return (
    <dl className="verdict-figures">
      <Figure name="Schedules">{count(verdict.schedules)}</Figure>
      <Figure name="Events">{count(verdict.events)}</Figure>
      <Rules verdict={verdict} notes={notes} />
      <Figure name="Seed">
        <span className="font-mono" translate="no">
          {verdict.seed}
        </span>
      </Figure>
    </dl>
  );
}

function Rules({ verdict, notes }: FiguresProps) {
  if (verdict.kind !== 'failed' && verdict.kind !== 'passed') return null;
  const rules =
    verdict.kind === 'failed'
      ? (countRules(verdict, notes, 'broken') ?? brokenAtLeast(verdict))
      : (countRules(verdict, notes, 'held') ?? verdict.invariants);
  return (
    <Figure name={verdict.kind === 'failed' ? 'Rules broken' : 'Rules held'}>
      {rules} <span className="unit">of {verdict.invariants}</span>
    </Figure>
  );
}

/** An older verdict knows only the violations that it had room for. */
function brokenAtLeast({ violations }: Extract<Verdict, { kind: 'failed' }>): string {
  const shown = violations.filter(({ bonus }) => !bonus).length;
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

export function Coverage({ kata, coverage }: Pick<Verdict, 'kata' | 'coverage'>) {
  const rows = Object.entries(coverage);
  if (rows.length === 0) return null;
  return (
    <>
      <h3 className="quiet-h">What these schedules covered</h3>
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
