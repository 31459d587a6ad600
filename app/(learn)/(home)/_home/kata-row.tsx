/** One kata's row: its title, the learner's progress and its next step. A coming kata has no link. */
import type { ReactNode } from 'react';
import type { Kata } from '../../../../content/kata.ts';
import type { RequirementStep } from '../../../../content/standing/next-best-step.ts';
import { requiredKatas } from '../../../../content/standing/required-katas.ts';
import { languageRecords } from '../../../../contract/languages.ts';
import { clockText } from '../../../_ui/attempt/countdown.ts';
import { buttonClass } from '../../../_ui/button.tsx';
import { Link } from '../../../_ui/link.tsx';
import type { KataSummary } from './kata-summary.ts';
import { ProgressCell } from './progress-cell.tsx';

const columns =
  'grid grid-cols-[2rem_minmax(0,1fr)_auto_9.5rem_10.5rem] items-center gap-x-5 border-b border-line py-4 ' +
  'max-wide:grid-cols-[1.5rem_minmax(0,1fr)_auto] max-wide:gap-x-3 max-wide:gap-y-2';

interface KataRowProps {
  kata: Kata;
  number: number;
  summary: KataSummary;
  /** The step that the standard still needs for this kata. */
  needed: RequirementStep | null;
  /** A cohort's date, shown below the row. */
  children?: ReactNode;
}

export function KataRow({ kata, number, summary, needed, children }: KataRowProps) {
  const open = kata.status === 'open';
  return (
    <li className={columns}>
      <span className="self-start font-serif text-20 leading-[1.3] text-ink-3" aria-hidden="true">
        {number}
      </span>
      <div className="max-wide:col-span-2">
        <h2 className="text-17">
          {open ? (
            <Link className="quiet hover:underline" href={`/katas/${kata.slug}`}>
              {kata.title}
            </Link>
          ) : (
            <span className="text-ink-2">{kata.title}</span>
          )}
        </h2>
        <p className="mt-0.5 text-13 text-ink-2">{kata.summary}</p>
        <p className="mt-0.5 text-12 text-ink-3">
          {kata.languages.length > 0 ? kata.languages.map((one) => languageRecords[one].name).join(', ') : 'Prose'}
          {!requiredKatas.includes(kata.slug) && ' · Optional'}
          {kata.languages.length > 0 && summary.solved && !summary.running && (
            <>
              {' · '}
              <Link href={`/katas/${kata.slug}/passed#solutions`}>
                Other solutions<span className="sr-only"> of {kata.title}</span>
              </Link>
            </>
          )}
        </p>
      </div>
      <Facts kata={kata} summary={summary} />
      <div className="flex flex-col text-13 max-wide:col-start-2 max-wide:row-start-3">
        {open ? <ProgressCell summary={summary} needed={needed} /> : <span className="text-ink-3">Coming</span>}
      </div>
      {open && <Way kata={kata} summary={summary} needed={needed} />}
      {children && <div className="col-[2/-1] mt-1.5 max-wide:mt-0">{children}</div>}
    </li>
  );
}

/** No link starts the clock. A kata with nothing left to do gets a quiet one, so that the others stand out. */
function Way({ kata, summary, needed }: Pick<KataRowProps, 'kata' | 'summary' | 'needed'>) {
  const page = `/katas/${kata.slug}`;
  const step = summary.running ? { act: 'Continue', href: page } : needed?.step;
  return (
    <Link
      href={step?.href ?? page}
      className={buttonClass({ look: step ? 'plain' : 'ghost' }, 'max-wide:col-start-3 max-wide:row-start-3')}
    >
      {step?.act ?? 'Open kata'}
      <span className="sr-only">: {kata.title}</span>
    </Link>
  );
}

function Facts({ kata, summary }: { kata: Kata; summary: KataSummary }) {
  const facts: [string, ReactNode][] = [
    [
      'Limit',
      <>
        {kata.limitMinutes}
        <span className="unit">min</span>
      </>,
    ],
    ...(kata.status === 'open'
      ? ([
          ['Best', summary.bestMs === null ? '—' : clockText(summary.bestMs)],
          ['Attempts', summary.attempts],
        ] as [string, ReactNode][])
      : []),
  ];
  return (
    <dl className="grid grid-cols-[3.25rem_3.25rem_3.5rem] gap-x-2 text-right max-wide:col-[2/-1] max-wide:row-start-2 max-wide:text-left">
      {facts.map(([term, value]) => (
        <div key={term}>
          <dt className="text-12 text-ink-3">{term}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
