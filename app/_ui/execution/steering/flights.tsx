'use client';
/** The messages or calls in flight. On a phone, the chosen one's buttons stand under the thumb. */
import { useLayoutEffect, useRef, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { usualOffer } from './game-state.ts';
import { aboutOf, Buttons, type Playing } from './offers.tsx';

export function ChosenOffers({ state, act }: Playing) {
  const { chosen } = state;
  if (!chosen) return <p className="text-center text-13 text-ink-3">Nothing is in flight.</p>;
  return (
    <>
      {/* Holds the usual button's place, so that another move doesn't slide under the thumb. */}
      {!usualOffer(state) && <Button disabled>Must wait</Button>}
      <Buttons offers={chosen.offers} about={aboutOf(chosen)} state={state} act={act} />
    </>
  );
}

export function Flights({ state, act }: Playing) {
  const { position, chosen } = state;
  const { flights, flightsTitle } = position;
  const list = useRef<HTMLUListElement>(null);
  const [overflows, setOverflows] = useState(false);
  useLayoutEffect(() => {
    // `scrollIntoView` would also scroll a phone's diagram out of sight.
    const all = list.current;
    const row = list.current?.querySelector<HTMLElement>('[data-chosen=true]');
    if (!all || !row) return;
    // Not every browser shows a scrollbar.
    setOverflows(all.scrollHeight > all.clientHeight + 8);
    all.scrollTop = Math.min(
      row.offsetTop,
      Math.max(all.scrollTop, row.offsetTop + row.offsetHeight - all.clientHeight),
    );
  }, [flights, chosen]);
  return (
    <>
      <div className="game-heading game-flights-heading">
        <h3>
          {flightsTitle}: {flights.length}
        </h3>
        {chosen && overflows ? (
          <span>scroll for more</span>
        ) : (
          <span className={chosen ? undefined : 'invisible'}>
            <span className="max-wide:hidden">choose by click, letter or ↑ ↓</span>
            <span className="wide:hidden">tap one, then act below</span>
          </span>
        )}
      </div>
      <ul ref={list} className="game-flights" aria-label={flightsTitle}>
        {flights.map((flight) => {
          const { letter, title, detail } = flight;
          const isChosen = flight === chosen;
          const usual = flight.offers.filter(({ key }) => key === 'Enter').map(({ move, label }) => ({ move, label }));
          return (
            <li key={letter} className="game-row" data-chosen={isChosen}>
              <button
                type="button"
                className="game-pick"
                aria-pressed={isChosen}
                onClick={() => act({ kind: 'key', key: letter })}
              >
                <span className="game-letter" translate="no">
                  {letter}
                </span>{' '}
                <span>
                  <b>{title}</b> {detail}
                </span>
              </button>
              <div className="game-buttons max-wide:hidden">
                {isChosen ? (
                  <ChosenOffers state={state} act={act} />
                ) : (
                  <Buttons offers={usual} about={aboutOf(flight)} state={state} act={act} />
                )}
              </div>
            </li>
          );
        })}
        {!chosen && (
          <li className="game-none">
            What the program sends waits here until you decide its fate.
            {/* Our font has no arrows. Finding another would take a fifth of the first move's time. */}
            <span className="invisible absolute top-0 left-0">
              <b>→</b> → <kbd translate="no">↵</kbd>
            </span>
          </li>
        )}
      </ul>
    </>
  );
}
