/** What is under way in a kata, or what it needs next, in one line. A kata that is untouched or done has none. */
import { Clock, Hourglass, Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import { waitWords } from '#domain/kata/policy.ts';
import { Link } from '#ui/controls/link.tsx';
import { Status } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { KataSummary } from './kata-summary.ts';

export interface KataStateProps {
  kata: Kata;
  summary: KataSummary;
  /** The step that the course or the standard needs next, once the learner has something to build on. */
  needed: NextBestStep | null;
  /** While the learner can start an `exam` that names this kata, other katas are `closed`. */
  access: 'usual' | 'exam' | 'closed';
}

export function KataState(props: KataStateProps) {
  const words = wordsOf(props);
  return words && <p className="flex basis-full flex-wrap items-center gap-x-2 text-13 text-ink-2">{words}</p>;
}

function wordsOf({ kata, summary: { running, practising, waitingSince }, needed, access }: KataStateProps): ReactNode {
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
          {needed.kind === 'begin' || needed.kind === 'revise' ? needed.text : 'Next:'}{' '}
          <Way kata={kata} act={needed.act} href={needed.href} />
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
