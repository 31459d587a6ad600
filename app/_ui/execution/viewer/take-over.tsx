'use client';
/** Lets a counterexample's author play on by hand from any event. The board is downloaded only then. */
import { Hand } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Execution } from '#contract/verdict/execution.ts';
import { Button } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import type { OwnGame } from '../steering/own-game.tsx';
import { steerableIn } from '../story/execution.ts';
import type { OwnCode } from '../variables/own-code.ts';
import { playableEvent } from './stepping/playable-event.ts';

type State =
  | { kind: 'offered' | 'loading' | 'unreachable' }
  | { kind: 'playing'; Game: typeof OwnGame; event: number; opener: HTMLElement | null };

export interface TakeOver {
  state: State['kind'];
  /** `event` is an index into the counterexample's events. */
  from(event: number): void;
  /** While this is set, it replaces the viewer. */
  board: ReactNode;
}

/** Null if the reader cannot take this execution over. */
export function useTakeOver(
  execution: Execution,
  kata: string,
  code: OwnCode | undefined,
  timer: ReactNode,
): TakeOver | null {
  const [state, setState] = useState<State>({ kind: 'offered' });
  const counterexample = code && steerableIn(execution, code.language);
  if (!counterexample) return null;

  async function open(event: number): Promise<void> {
    if (state.kind === 'loading') return;
    setState({ kind: 'loading' });
    const opener = document.querySelector<HTMLElement>('.viewer :focus');
    const loaded = await import('../steering/own-game.tsx').catch(() => null);
    if (!loaded) return setState({ kind: 'unreachable' });
    // The board takes the focus only if nothing has it.
    opener?.blur();
    setState({ kind: 'playing', Game: loaded.OwnGame, event, opener });
  }
  function leave(opener: HTMLElement | null): void {
    flushSync(() => setState({ kind: 'offered' }));
    (opener?.checkVisibility() ? opener : document.getElementById('main'))?.focus();
  }
  const board = state.kind === 'playing' && (
    <div className="app">
      <state.Game
        kata={kata}
        language={code.language}
        source={code.source}
        opening={{ kind: 'counterexample', counterexample, step: playableEvent(counterexample, state.event) }}
        timer={timer}
        onLeave={() => leave(state.opener)}
      />
    </div>
  );
  return { state: state.kind, from: (event) => void open(event), board };
}

export const TakeOverButton = ({ takeOver, event }: { takeOver: TakeOver; event: number }) => (
  <Button
    className="take-over"
    title="Make the next moves yourself, from this event"
    aria-keyshortcuts="o"
    onClick={() => takeOver.from(event)}
  >
    <Hand {...smallIcon} className="max-wide:hidden" />
    {takeOver.state === 'loading' ? 'Opening' : 'Play from here'}{' '}
    <kbd className="max-wide:hidden" translate="no">
      O
    </kbd>
  </Button>
);

export const TakeOverTrouble = () => (
  <p className="note note-ochre m-2 flex-none" role="alert">
    Couldn’t load the game. Check your connection, then reload the page.
  </p>
);
