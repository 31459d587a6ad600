'use client';
/** The browsers that wait to be admitted. No filter hides one, and no line moves while anybody waits. */
import { useEffect, useState } from 'react';
import type { ZoneClock } from '#app/(teach)/cohorts/_activity/zone-clock.ts';
import { answered } from '#app/(teach)/cohorts/_forms/answered.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { Waiter } from '#server/summaries/room/select-room.ts';
import { admitBrowser } from '#server/work/seat/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { LearnerName, nameOf } from './learner-name.tsx';
import { placesInLine } from './places-in-line.ts';

interface Setting {
  clock: ZoneClock;
  /** The message is empty after a success, which the button itself reports. */
  onTell: (message: string) => void;
}

/** How long the list stays after its last browser has gone. */
const lingerMs = 5000;

/** A click that comes sooner was aimed at whatever the new line has pushed away. */
const noticedMs = 700;

export function WaitingList({ waiters, ...setting }: Setting & { waiters: readonly Waiter[] }) {
  const [line, setLine] = useState({ waiters, places: waiters });
  if (line.waiters !== waiters) setLine({ waiters, places: placesInLine(line.places, waiters) });
  const isEmpty = waiters.length === 0;
  useEffect(() => {
    if (!isEmpty) return;
    const timer = setTimeout(() => setLine((before) => ({ ...before, places: before.waiters })), lingerMs);
    return () => clearTimeout(timer);
  }, [isEmpty]);
  if (line.places.length === 0) return null;
  return (
    <section aria-labelledby="waiting" className="room-waiting">
      <h2 id="waiting">Waiting to be admitted</h2>
      <p className="mt-1 mb-2 text-13 text-ink-2">
        Compare the check number with their screen. Admitting signs their first browser out.
      </p>
      <ul>
        {line.places.map((waiter) => (
          <WaitingLine key={waiter.session} waiter={waiter} isGone={!waiters.includes(waiter)} {...setting} />
        ))}
      </ul>
    </section>
  );
}

function WaitingLine({ waiter, isGone, clock, onTell }: Setting & { waiter: Waiter; isGone: boolean }) {
  const { learner, attempt, session, browser, checkNumber } = waiter;
  const [phase, setPhase] = useState<'new' | 'ready' | 'sending' | 'admitted'>('new');
  useEffect(() => {
    const timer = setTimeout(() => setPhase('ready'), noticedMs);
    return () => clearTimeout(timer);
  }, []);
  const isReady = phase === 'ready' && !isGone;
  const admit = async () => {
    if (!isReady) return;
    setPhase('sending');
    const answer = await answered(admitBrowser({ attempt, session }));
    setPhase(answer.kind === 'refused' ? 'ready' : 'admitted');
    onTell(answer.kind === 'refused' ? answer.message : '');
  };
  const silentMs = learner.place.kind === 'writing' ? learner.place.silentMs : null;
  const first =
    silentMs === null ? (
      <b>First browser active in the last minute</b>
    ) : (
      `First browser silent since ${clock.time(silentMs)}`
    );
  const label = phase === 'admitted' ? 'Admitted' : 'Admit';
  return (
    <li>
      <p className="font-mono text-17 font-semibold" translate="no">
        <span className="sr-only">Check number </span>
        {checkNumber}
      </p>
      <div className="room-waiter">
        <p className="font-semibold">
          <LearnerName row={learner} />
        </p>
        <p>{visibleText(browser) || 'Unknown browser'}</p>
        <p>{isGone ? 'No longer waiting' : first}</p>
      </div>
      <Button
        look="primary"
        className="w-20"
        aria-label={`${label} ${nameOf(learner)}, check number ${checkNumber}`}
        aria-disabled={!isReady}
        onClick={() => void admit()}
      >
        {label}
      </Button>
    </li>
  );
}
