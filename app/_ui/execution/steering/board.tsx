'use client';
/** The screen on which a person steers an execution. It draws positions, and knows no kata. */
import { Lightbulb, RotateCcw, Undo2 } from 'lucide-react';
import { useEffect, useRef, useState, type MouseEvent, type ReactNode } from 'react';
import type { Breach } from '#contract/game/steering.ts';
import { Button } from '#ui/controls/button.tsx';
import { PaneSwitch } from '#ui/controls/pane-switch.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { ExecutionPane } from './execution-pane.tsx';
import { ChosenOffers, Flights } from './flights.tsx';
import { atLimit, canMove } from './game-state.ts';
import { Threw, Trouble } from './notes.tsx';
import { Groups } from './offers.tsx';
import { ProgramPane, WholeSource, type Program } from './program.tsx';
import { useGameKeys } from './use-game-keys.ts';
import type { PlayedGame } from './use-game.ts';
import './board.css';

interface BoardProps {
  game: PlayedGame;
  program: Program;
  /** The breach that the diagram shows. */
  breach: Breach | undefined;
  /** The start of the top bar. */
  bar: ReactNode;
  goal: ReactNode;
  /** Stands above the moves, or alone once the game is won. */
  children: ReactNode;
  /** The buttons after a win. */
  onward?: ReactNode;
  onHint?: () => void;
  /** Further keys, named as in an `Offer`. */
  keys: Readonly<Record<string, (() => void) | undefined>>;
  inClass?: boolean;
}

const tabs = [
  { name: 'play', label: 'Play' },
  { name: 'program', label: 'Program' },
] as const;

export function Board({ game, program, breach, bar, goal, children, onward, onHint, keys, inClass }: BoardProps) {
  const { state, trouble, act } = game;
  const [tab, setTab] = useState<'play' | 'program'>('play');
  const [showsSource, setShowsSource] = useState(false);
  const isWon = state?.won !== undefined;
  const undo = () => act({ kind: 'undo' });
  const startOver = () => act({ kind: 'start-over' });
  const hint = () => {
    setTab('play');
    onHint?.();
  };

  // The focus rests on the moves, where Enter does what the filled button says. It leaves them only by Tab.
  const deck = useRef<HTMLDivElement>(null);
  const rest = () => deck.current?.focus({ preventScroll: true });
  const onClick = ({ detail }: MouseEvent) => detail > 0 && document.activeElement?.matches('button') && rest();
  useEffect(() => {
    if (document.activeElement === document.body) rest();
  });
  useGameKeys((key) => {
    rest();
    const own: BoardProps['keys'] = { U: undo, R: startOver, H: hint, S: () => setShowsSource(true), ...keys };
    if (own[key]) own[key]();
    else if (state || !trouble) act({ kind: 'key', key });
  });

  const tools = (
    <>
      <Button look="ghost" aria-disabled={!state?.moves.length && !state?.cleared} onClick={undo}>
        <Undo2 {...smallIcon} /> Undo <kbd translate="no">U</kbd>
      </Button>
      {onHint && !isWon && (
        <Button look="ghost" onClick={hint}>
          <Lightbulb {...smallIcon} /> Hint <kbd translate="no">H</kbd>
        </Button>
      )}
    </>
  );
  const heading = isWon ? 'Level complete' : 'Your move';
  const playing = state && canMove(state) && !state.position.threw && { state, act };
  return (
    <div
      className="game"
      data-tab={tab}
      data-won={isWon}
      data-full={inClass || undefined}
      data-moves={state?.moves.length}
      onClick={onClick}
    >
      <header className="topbar">
        {bar}
        <div className="flex wide:hidden">{tools}</div>
        <Button look="ghost" aria-disabled={!state?.moves.length} onClick={startOver}>
          <RotateCcw {...smallIcon} /> <span className="max-wide:sr-only">Start over</span> <kbd translate="no">R</kbd>
        </Button>
      </header>
      <main id="main" tabIndex={-1}>
        {goal}
        <div className="game-panes">
          <PaneSwitch label="Panes" tabs={tabs} current={tab} onSelect={(name) => setTab(name)} />
          <ProgramPane program={program} told={state?.position.told ?? []} onWhole={() => setShowsSource(true)} />
          {state && <ExecutionPane state={state} breach={breach} act={act} />}
          <div ref={deck} className="pane game-deck outline-none" tabIndex={-1} role="region" aria-label={heading}>
            <div className="pane-head max-wide:hidden">
              <h2 className="grow">{heading}</h2>
              {tools}
            </div>
            <div className="pane-body" tabIndex={playing ? undefined : 0}>
              {trouble && <Trouble retry={state ? undefined : startOver}>{trouble}</Trouble>}
              {!state && !trouble && <p className="pt-4 text-13 text-ink-3">Starting the simulator…</p>}
              {state?.position.threw && <Threw {...state.position.threw} />}
              {state && !isWon && !canMove(state) && <Trouble>{atLimit}</Trouble>}
              {children}
              {playing && <Flights {...playing} />}
              {playing && <Groups {...playing} />}
            </div>
            {isWon && <div className="game-onward max-wide:hidden">{onward}</div>}
          </div>
        </div>
        {(playing || isWon) && (
          <div className="actionbar wide:hidden">{playing ? <ChosenOffers {...playing} /> : onward}</div>
        )}
        <p className="sr-only" role="status" aria-label="Last move">
          {state?.said}
        </p>
      </main>
      {showsSource && <WholeSource program={program} onClose={() => setShowsSource(false)} />}
    </div>
  );
}
