'use client';
/** The buttons that make moves. A phone has a lane's under that lane. */
import type { Flight, Group, Offer } from '#contract/game/steering.ts';
import { Button } from '#ui/controls/button.tsx';
import { type GameState, hasLikeLanes, offerFor, usualOffer } from './game-state.ts';
import type { Act } from './use-game.ts';
import './offers.css';

export interface Playing {
  state: GameState;
  act: Act;
}

interface ButtonsProps extends Playing {
  offers: readonly Offer[];
  /** What they act on, for screen readers. */
  about: string;
  /** A word under the label, where no row describes the button. */
  caption?: string;
}

export const Buttons = ({ offers, about, caption, state, act }: ButtonsProps) =>
  offers.map((offer) => {
    const key = offer.key && offerFor(state, offer.key) === offer ? offer.key : undefined;
    return (
      <Button
        // Crash becomes Restart under the same key, and keeps the focus.
        key={offer.key ?? offer.move}
        look={offer === usualOffer(state) ? 'primary' : 'plain'}
        className="relative"
        aria-keyshortcuts={key?.replace(/^\+/, 'Plus')}
        onClick={() => act({ kind: 'move', move: offer.move })}
      >
        <span className="sr-only">{about ? `${offer.label}: ${about}` : offer.label}</span>
        <span aria-hidden="true">{offer.label}</span>
        {caption && <small aria-hidden="true">{caption}</small>}
        {key && (
          <kbd translate="no" aria-hidden="true">
            {key.replace('Enter', '↵').replace('Shift+', 'Shift ')}
          </kbd>
        )}
      </Button>
    );
  });

export const aboutOf = ({ title, detail }: Pick<Flight, 'title' | 'detail'>): string =>
  [title, detail].filter(Boolean).join(', ');

const isOnLanes = ({ choices }: Group, { position }: GameState): boolean =>
  hasLikeLanes(position) && choices.every(({ lane }) => lane !== undefined);

export const Groups = ({ state, act }: Playing) =>
  state.position.groups
    .filter(({ choices, note }) => choices.length > 0 || note)
    .map((group) => (
      <div key={group.title} className={isOnLanes(group, state) ? 'game-lane-group max-wide:hidden' : 'game-group'}>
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
              .map((choice, nth) =>
                choice.offers.length === 0 ? (
                  <small key={nth}>{choice.detail}</small>
                ) : (
                  <Buttons
                    key={nth}
                    caption={choice.caption ?? choice.detail.split(' ')[0]}
                    offers={choice.offers}
                    about={aboutOf(choice)}
                    state={state}
                    act={act}
                  />
                ),
              )}
          </div>
        ))}
      </div>
    ));
