'use client';
import { useCallback, useEffect, useEffectEvent, useRef, useState } from 'react';
import type { GameState, Intent } from './game-state.ts';
import { type GameSetup, type OpenGame, openGame, type Shown } from './game.ts';

export type Act = (intent: Intent) => void;

export interface PlayedGame extends Shown {
  act: Act;
}

/** One game for as long as the component is mounted. `onState` hears every state, even one that is never drawn. */
export function useGame(setUp: () => GameSetup, onState?: (state: GameState) => void): PlayedGame {
  const [shown, setShown] = useState<Shown>({ state: null, trouble: null });
  const game = useRef<OpenGame>(null);
  const setup = useEffectEvent(setUp);
  const show = useEffectEvent((next: Shown) => {
    setShown(next);
    if (next.state) onState?.(next.state);
  });
  useEffect(() => {
    const opened = openGame(setup(), (next) => show(next));
    game.current = opened;
    return () => opened.close();
  }, []);
  const act = useCallback<Act>((intent) => void game.current?.act(intent), []);
  return { ...shown, act };
}
