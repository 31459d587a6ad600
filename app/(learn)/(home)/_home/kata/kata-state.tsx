/** What is under way in a kata, or what it needs next, in one line. A kata that is untouched or done has none. */
import { Clock, Hourglass, Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import { waitWords } from '#domain/kata/policy.ts';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { Home } from '../state/load-home.ts';

interface KataStateProps {
  home: Home;
  kata: Kata;
  /** A variant's line stands on its kata's card, and so names its service. */
  named: boolean;
}

export function KataState({ home, kata, named }: KataStateProps) {
  const words = wordsOf(home, kata);
  return (
    words && (
      <p className="flex flex-wrap items-center gap-x-2 text-13 text-ink-2">
        {named && `${kata.shortTitle}: `}
        {words}
      </p>
    )
  );
}

export const hasState = (home: Home, kata: Kata): boolean => Boolean(wordsOf(home, kata));

export const hasOpenExam = ({ course }: Home, { slug }: Kata): boolean =>
  course.grades[slug]!.some(({ exam }) => exam?.state === 'due' && !exam.isCalledOff);

/** While the learner can start an `exam` that names a kata, other katas are `closed`. */
function accessTo(home: Home, kata: Kata): 'usual' | 'exam' | 'closed' {
  if (hasOpenExam(home, kata)) return 'exam';
  return home.course.closed.includes(kata.slug) ? 'closed' : 'usual';
}

/** Null if the filled button offers the same step, or if the kata is unsolved, because its title then leads in. */
function neededFor({ summaries, needed, next }: Home, { slug }: Kata): NextBestStep | null {
  const step = needed[slug] ?? null;
  if (next.kind === 'advance' && next.step.href === step?.href) return null;
  return step?.kind === 'begin' && !summaries[slug]!.solved ? null : step;
}

function wordsOf(home: Home, kata: Kata): ReactNode {
  const { running, practising, waitingSince } = home.summaries[kata.slug]!;
  const access = accessTo(home, kata);
  const needed = neededFor(home, kata);
  const awaits = access === 'usual' && kata.own?.awaits;
  if (awaits === 'practice') return <Way kata={kata} act="See your verdicts" href={`/attempts?kata=${kata.slug}`} />;
  if (access === 'closed' || awaits)
    return (
      <Status tone="none" glyph={Lock} small>
        Closed {awaits ? waitWords[awaits] : 'for your exam'}
      </Status>
    );
  if (access === 'exam')
    return (
      <>
        <Status tone="caution" glyph={Clock} small>
          Exam open
        </Status>{' '}
        <Way kata={kata} act="Go to the exam" href="/exam" />
      </>
    );
  if (running)
    return (
      <>
        <Status tone="caution" glyph={Clock} small>
          In progress
        </Status>{' '}
        <span>
          until <Moment ms={running.deadlineAt!.getTime()} />
        </span>{' '}
        <Way kata={kata} act="Continue" />
      </>
    );
  if (kata.own?.withdrawn && !practising) return 'Withdrawn by your instructor';
  if (!waitingSince && !needed)
    return practising && <Way kata={kata} act="Continue practice" href={`/katas/${kata.slug}#begun`} />;
  return (
    <>
      {waitingSince && (
        <>
          <Status tone="caution" glyph={Hourglass} small>
            Awaiting review
          </Status>{' '}
          <span>
            since <Moment ms={waitingSince.getTime()} />.
          </span>{' '}
        </>
      )}
      {needed && (
        <span>
          Next: <Way kata={kata} act={needed.act} href={needed.href} />
        </span>
      )}
    </>
  );
}

/** No link starts the clock. */
const Way = ({ kata, act, href = `/katas/${kata.slug}` }: { kata: Kata; act: string; href?: string }) => (
  <Link href={href} className="inline-block py-0.5">
    {act}
    <span className="sr-only">: {kata.title}</span>
  </Link>
);
