'use client';
/** The buttons that make moves. A phone has a lane's under that lane, and the chosen flight's under the thumb. */
import { useLayoutEffect, useRef } from 'react';
import type { Flight, Group, Offer } from '../../../contract/steering.ts';
import { Button } from '../button.tsx';
import { type GameState, hasLikeLanes, usualOffer } from './game-state.ts';
import type { Act } from './use-game.ts';

export interface Playing {
  state: GameState;
  act: Act;
}

interface ButtonsProps extends Playing {
  offers: readonly Offer[];
  /** What they act on, for screen readers. */
  about: string;
}

const Buttons = ({ offers, about, state, act }: ButtonsProps) =>
  offers.map((offer) => (
    <Button
      // Crash becomes Restart under the same key, and keeps the focus.
      key={offer.key ?? offer.move}
      look={offer === usualOffer(state) ? 'primary' : 'plain'}
      aria-label={about ? `${offer.label}: ${about}` : offer.label}
      aria-keyshortcuts={offer.key?.replace(/^\+/, 'Plus')}
      onClick={() => act({ kind: 'move', move: offer.move })}
    >
      {offer.label}
      {offer.key && <kbd translate="no">{offer.key.replace('Enter', '↵').replace('Shift+', 'Shift ')}</kbd>}
    </Button>
  ));

const aboutOf = ({ title, detail }: Pick<Flight, 'title' | 'detail'>): string =>
  [title, detail].filter(Boolean).join(', ');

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
  useLayoutEffect(() => {
    // `scrollIntoView` would also scroll a phone's diagram out of sight.
    const [all, row] = [list.current, list.current?.querySelector<HTMLElement>('[data-chosen=true]')];
    if (!all || !row) return;
    all.scrollTop = Math.min(
      row.offsetTop,
      Math.max(all.scrollTop, row.offsetTop + row.offsetHeight - all.clientHeight),
    );
  });
  return (
    <>
      <div className="game-heading game-flights-heading">
        <h3>
          {flightsTitle}: {flights.length}
        </h3>
        {chosen && <span className="max-wide:hidden">choose by click, letter or ↑ ↓</span>}
        {chosen && <span className="wide:hidden">tap one, then act below</span>}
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
        {!chosen && <li className="game-none">What the program sends waits here until you decide its fate.</li>}
      </ul>
    </>
  );
}

const isOnLanes = ({ choices }: Group, { position }: GameState): boolean =>
  hasLikeLanes(position) && choices.every(({ lane }) => lane !== undefined);

export const Groups = ({ state, act }: Playing) =>
  state.position.groups
    .filter(({ choices, note }) => choices.length > 0 || note)
    .map((group) => (
      <div key={group.title} className={isOnLanes(group, state) ? 'max-wide:hidden' : 'game-group'}>
        <div className="game-heading">
          <h3>{group.title}</h3>
          <span>{group.note}</span>
        </div>
        <ul className="game-choices">
          {group.choices.map((choice, nth) => (
            <li key={`${choice.lane ?? nth} ${choice.title}`} className={aboutOf(choice) ? 'game-row' : undefined}>
              {aboutOf(choice) && (
                <span>
                  <b>{choice.title}</b> {choice.detail}
                </span>
              )}
              <div className="game-buttons">
                <Buttons offers={choice.offers} about={aboutOf(choice)} state={state} act={act} />
              </div>
            </li>
          ))}
        </ul>
      </div>
    ));

export const LaneOffers = ({ state, act }: Playing) =>
  state.position.groups
    .filter((group) => isOnLanes(group, state))
    .map(({ title, choices }) => (
      <div key={title} className="game-columns game-lane-offers wide:hidden">
        <span>{title}</span>
        {state.position.lanes.map(({ name }, lane) => (
          <div key={name}>
            {choices
              .filter((choice) => choice.lane === lane)
              .map((choice, nth) => (
                <Buttons key={nth} offers={choice.offers} about={aboutOf(choice)} state={state} act={act} />
              ))}
          </div>
        ))}
      </div>
    ));
