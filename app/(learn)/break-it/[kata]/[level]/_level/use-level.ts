'use client';
/** A level's game, which resumes after a reload and reports its wins. */
import { useEffect, useRef, useState } from 'react';
import type { PlayableLevel } from '#contract/game/level.ts';
import { useGame } from '#ui/execution/steering/use-game.ts';
import { keptMoves } from './kept-moves.ts';
import { openLevel, sendWin, type LevelName } from './level-routes.ts';
import { openWins, type WinsState } from './wins.ts';

export function useLevel(account: string, level: LevelName, playable: PlayableLevel) {
  const [state, setState] = useState<WinsState>({ confirmed: null, trouble: null });
  const [kept] = useState(() => keptMoves('game', account, level));
  const [wins] = useState(() =>
    openWins(keptMoves('unsent-win', account, level), (moves) => sendWin(level, moves), setState),
  );
  useEffect(() => {
    const send = () => void wins.send();
    send();
    window.addEventListener('online', send);
    return () => window.removeEventListener('online', send);
  }, [wins]);

  const known = useRef<readonly string[]>(null);
  const game = useGame(
    () => ({ engine: openLevel(level, playable), goal: playable.goal, moves: kept.read() }),
    ({ moves, won }) => {
      if (moves === known.current) return;
      known.current = moves;
      // A won level reopens at its start, so that an instructor's rehearsal spoils nothing in class.
      kept.write(won ? [] : moves);
      if (won) void wins.add(moves);
    },
  );
  return { game, ...state, sendAgain: () => void wins.send() };
}
