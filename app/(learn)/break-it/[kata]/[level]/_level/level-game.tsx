'use client';
/** A level whose program has arrived. */
import { Lightbulb, Presentation } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useDeferredValue, useEffect, useRef, useState } from 'react';
import type { PlayableLevel } from '#contract/game/level.ts';
import { Button } from '#ui/controls/button.tsx';
import { Board } from '#ui/execution/steering/board.tsx';
import { Goal } from '#ui/execution/steering/goal.tsx';
import { Trouble } from '#ui/execution/steering/notes.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { Onward, onwardPath, Trail, type ShownLevel } from './level-links.tsx';
import { Result } from './result.tsx';
import { useLevel } from './use-level.ts';

interface LevelGameProps {
  account: string;
  level: ShownLevel;
  playable: PlayableLevel;
  inClass: boolean;
  toggleClass(): void;
}

export function LevelGame({ account, level, playable, inClass, toggleClass }: LevelGameProps) {
  const { title, role, par, teaches } = level;
  const { source, excerpt, hints } = playable;
  const router = useRouter();
  const { game, confirmed, trouble, sendAgain } = useLevel(account, level, playable);
  const [hint, setHint] = useState(0);
  const { state, act } = game;
  const won = state?.won;
  // The winning move shows first. The result brings new fonts, and takes as long again to lay out.
  const hasResult = useDeferredValue(won !== undefined);
  const moves = state?.moves.length ?? 0;
  const path = onwardPath(level, inClass);
  const lesson = won && confirmed?.lesson;
  const unrecorded =
    trouble?.kind === 'failed' ? (
      <Trouble retry={sendAgain}>Your win isn’t recorded yet, but this browser keeps it. {trouble.message}</Trouble>
    ) : (
      trouble && <Trouble>{trouble.message}</Trouble>
    );
  return (
    <Board
      game={game}
      program={{ title: 'The wrong program', language: 'javascript', source, excerpt, marked: lesson?.faulty }}
      breach={won}
      inClass={inClass}
      goal={
        <Goal title={title} role={role} moves={moves} par={par} best={inClass ? null : (confirmed ?? level).best} />
      }
      onward={
        hasResult && (
          <Onward level={level} inClass={inClass} moves={moves} onAgain={() => act({ kind: 'start-over' })} />
        )
      }
      onHint={won ? undefined : () => setHint((shown) => (shown + 1) % (hints.length + 1))}
      keys={{
        F: teaches ? toggleClass : undefined,
        Escape: inClass ? toggleClass : undefined,
        // Not Enter, which makes most winning moves: one press too many would skip the lesson.
        ArrowRight: won && path ? () => router.push(path) : undefined,
      }}
      bar={
        <>
          {inClass ? <span className="grow" /> : <Trail level={level} />}
          {teaches && (
            <Button look="ghost" className={inClass ? '' : 'max-wide:hidden'} onClick={toggleClass}>
              <Presentation {...smallIcon} /> {inClass ? 'Leave full screen' : 'Show in class'}{' '}
              <kbd translate="no">F</kbd>
            </Button>
          )}
        </>
      }
    >
      {state && won ? (
        hasResult && <Result state={state} won={won} par={par} lesson={lesson} trouble={unrecorded} />
      ) : (
        <>
          {unrecorded}
          {!inClass && level.best === null && (level.number === 1 || level.task) && <HowToPlay />}
          <Hint hints={hints} number={hint} />
        </>
      )}
    </Board>
  );
}

const HowToPlay = () => (
  <p className="pt-3 text-13 text-ink-2">
    <b className="text-ink">Make the bug show.</b> Each move chooses what happens next. Reach the goal above in any
    number of moves; par is the fewest that we know.
  </p>
);

/** `number` counts from 1, and 0 shows none. */
function Hint({ hints, number }: { hints: readonly string[]; number: number }) {
  const note = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    note.current?.scrollIntoView({ block: 'nearest' });
  }, [number]);
  return (
    <div aria-live="polite" aria-atomic="true">
      {number > 0 && (
        <p ref={note} className="note">
          <Lightbulb {...smallIcon} />
          <span>
            <b>
              Hint {number} of {hints.length}.
            </b>{' '}
            <WithCode>{hints[number - 1]!}</WithCode>{' '}
            <span className="text-ink-3">Press Hint again {number < hints.length ? 'for more' : 'to close this'}.</span>
          </span>
        </p>
      )}
    </div>
  );
}
