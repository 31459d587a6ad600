/** One kata's row: its title, the learner's progress, its next step and its variants. A coming kata has no link. */
import { CornerDownRight } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { RequirementStep } from '#content/standing/next-best-step.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import type { KataSummary } from './kata-summary.ts';
import { ProgressCell } from './progress-cell.tsx';

const columns =
  'grid grid-cols-[2rem_minmax(0,1fr)_auto_9.5rem_10.5rem] items-center gap-x-5 ' +
  'max-wide:grid-cols-[1.5rem_minmax(0,1fr)_auto] max-wide:gap-x-3 max-wide:gap-y-2';

export interface Row {
  kata: Kata;
  summary: KataSummary;
  /** The step that the course or the standard still needs for this kata. */
  needed: RequirementStep | null;
  /** The kata's, or those of them that earn a course's points. */
  languages: readonly Language[];
  /** Whether to say that nobody asks for it. */
  optional: boolean;
  /** While the learner can start an `exam`, the rest of its family is `closed`. */
  access: 'usual' | 'exam' | 'closed';
  /** A cohort's points and date, shown below the row. */
  terms: ReactNode;
}

/** `number` is null for a variant that stands apart from its kata. */
export function KataRow({ number, variants, ...row }: Row & { number: number | null; variants: readonly Row[] }) {
  const { kata } = row;
  return (
    <li className="border-b border-line py-4">
      <div className={columns}>
        <span className="self-start font-serif text-20 leading-[1.3] text-ink-3" aria-hidden="true">
          {number}
        </span>
        <div className="max-wide:col-span-2">
          <h2 className="text-17">
            <Title kata={kata} />
          </h2>
          <p className="mt-0.5 text-13 text-ink-2">{kata.summary}</p>
          <About {...row} />
        </div>
        <Progress {...row} />
      </div>
      {variants.length > 0 && (
        <ul aria-label={`Variants of ${kata.title}`} className="mt-3 -mb-2">
          {variants.map((variant) => (
            <VariantRow key={variant.kata.slug} {...variant} />
          ))}
        </ul>
      )}
    </li>
  );
}

/** Smaller than its kata's row, and in the same columns. */
const VariantRow = (row: Row) => (
  <li className={`${columns} py-2`}>
    <CornerDownRight {...smallIcon} className="mt-0.5 self-start justify-self-end text-ink-3" />
    <div className="max-wide:col-span-2">
      <h3 className="text-14">
        <Title kata={row.kata} />
      </h3>
      <About {...row} />
    </div>
    <Progress {...row} nested />
  </li>
);

const Title = ({ kata }: Pick<Row, 'kata'>) =>
  kata.status === 'open' ? (
    <Link className="quiet hover:underline" href={`/katas/${kata.slug}`}>
      {kata.title}
    </Link>
  ) : (
    <span className="text-ink-2">{kata.title}</span>
  );

const About = ({ kata, summary, languages, optional, access }: Row) => (
  <p className="mt-0.5 text-12 text-ink-3">
    {languages.length > 0 ? languages.map((one) => languageTraits[one].name).join(', ') : 'Prose'}
    {optional && ' · Optional'}
    {access === 'usual' && kata.languages.length > 0 && summary.solved && !summary.running && (
      <>
        {' · '}
        <Link href={`/katas/${kata.slug}/passed#solutions`}>
          Other solutions<span className="sr-only"> of {kata.title}</span>
        </Link>
      </>
    )}
  </p>
);

const insteadOfProgress = { usual: 'Coming', exam: 'Exam open', closed: 'Closed for your exam' };

/** The cells after the title. `nested`: the row above already names the facts. */
function Progress({ kata, summary, needed, terms, access, nested }: Row & { nested?: boolean }) {
  const open = kata.status === 'open' && access === 'usual';
  return (
    <>
      <Facts kata={kata} summary={summary} nested={nested} />
      <div className="flex flex-col text-13 max-wide:col-start-2 max-wide:row-start-3">
        {open ? (
          <ProgressCell summary={summary} needed={needed} />
        ) : (
          <span className="text-ink-3">{insteadOfProgress[access]}</span>
        )}
      </div>
      {(open || access === 'exam') && <Way kata={kata} summary={summary} needed={needed} access={access} />}
      {terms && (
        <div className="col-[2/-1] mt-1.5 flex flex-wrap gap-x-5 gap-y-1 empty:hidden max-wide:mt-0">{terms}</div>
      )}
    </>
  );
}

/** No link starts the clock. A kata with nothing left to do gets a quiet one, so that the others stand out. */
function Way({ kata, summary, needed, access }: Pick<Row, 'kata' | 'summary' | 'needed' | 'access'>) {
  const page = `/katas/${kata.slug}`;
  const act = access === 'exam' ? 'Go to the exam' : summary.running && 'Continue';
  const step = act ? { act, href: page } : needed?.step;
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

function Facts({ kata, summary, nested }: Pick<Row, 'kata' | 'summary'> & { nested?: boolean }) {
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
          <dt className={`text-12 text-ink-3 ${nested ? 'wide:sr-only' : ''}`}>{term}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
