'use client';
/** Take over: a game on one's own code, with no goal. It fills its parent, and brings its own bar and `main`. */
import { ChevronLeft } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import type { Opening, Steered } from '#contract/game/steering.ts';
import type { Language } from '#contract/language/languages.ts';
import { Button } from '#ui/controls/button.tsx';
import { openSteering } from '#ui/runner/steering.ts';
import { icon } from '#ui/signs/icon.ts';
import { Board } from './board.tsx';
import { Goal } from './goal.tsx';
import { BrokenRule } from './notes.tsx';
import { useGame } from './use-game.ts';

/** The program and the opening are read once, so another game needs another `key`. */
interface OwnGameProps {
  kata: string;
  language: Language;
  source: string;
  opening: Opening;
  /** An attempt's clock, for the bar. */
  timer?: ReactNode;
  onLeave(): void;
}

const noWorker: Steered = {
  kind: 'unplayable',
  message:
    'This browser couldn’t start the simulator. Your code is not at fault. Reload the page, or try another browser.',
};

const role =
  'You are the network, and this is your code. Nothing happens until you say so, and nothing here is recorded.';

export function OwnGame({ kata, language, source, opening, timer, onLeave }: OwnGameProps) {
  const game = useGame(() => {
    const { play, close } = openSteering({ kata, language, source });
    return { engine: { play: (moves) => play({ opening, moves }).catch(() => noWorker), close }, moves: [] };
  });
  const { note, threw, breaches = [] } = game.state?.position ?? {};
  const moves = game.state?.moves.length ?? 0;
  const line = threw?.line;
  const marked = useMemo(() => (line === undefined ? [] : [line]), [line]);
  return (
    <Board
      game={game}
      program={{ title: 'Your code', language, source, marked }}
      breach={breaches.at(-1)}
      keys={{ Escape: onLeave }}
      goal={<Goal title="Steer your own code" role={role} moves={moves} />}
      bar={
        <>
          <Button className="mr-auto max-wide:border-transparent" aria-keyshortcuts="Escape" onClick={onLeave}>
            <ChevronLeft {...icon} />
            <span>
              Back <span className="max-wide:sr-only">to the counterexample</span>
            </span>
            <kbd translate="no" aria-hidden="true">
              Esc
            </kbd>
          </Button>
          {timer}
        </>
      }
    >
      {note && moves === 0 && <p className="note">{note}</p>}
      {breaches.length > 0 && (
        <div className="note note-shu flex-col gap-2" role="group" aria-label="Broken rules">
          {breaches.map((breach) => (
            <BrokenRule key={breach.check} breach={breach} />
          ))}
        </div>
      )}
    </Board>
  );
}
