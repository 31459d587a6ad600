'use client';
/** What a win shows: the rule that broke and, once the server has confirmed it, the bug and its fix. */
import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Lesson } from '#contract/game/level.ts';
import type { Breach } from '#contract/game/steering.ts';
import { counted } from '#contract/text/counted.ts';
import type { GameState } from '#ui/execution/steering/game-state.ts';
import { BrokenRule } from '#ui/execution/steering/notes.tsx';
import { Coloured, hangingIndent, useColours } from '#ui/listing/coloured.tsx';
import { Status } from '#ui/signs/status.tsx';
import { WithCode } from '#ui/text/with-code.tsx';

interface ResultProps {
  state: GameState;
  won: Breach;
  par: number;
  lesson: Lesson | undefined;
  /** Why the win is not recorded. */
  trouble: ReactNode;
}

function parWords(moves: number, par: number): string {
  if (moves > par) return `Par is ${par}, so it can be done in ${moves - par} fewer.`;
  return moves === par
    ? 'That is par: the shortest win that we know.'
    : `Par is ${par}: you beat the shortest win that we know.`;
}

const reveal = (heading: HTMLElement | null): void => void heading?.scrollIntoView({ block: 'nearest' });

export function Result({ state: { moves, position }, won, par, lesson, trouble }: ResultProps) {
  const others = position.breaches.filter((breach) => breach !== won);
  return (
    <>
      <h3 ref={reveal} className="pt-4 text-20">
        <Status tone="met" glyph={Check} className="items-baseline whitespace-normal [&>svg]:flex-none">
          {won.harm}, in {counted(moves.length, 'move')}
        </Status>
      </h3>
      <p className="mt-2 text-ink-2">{parWords(moves.length, par)}</p>
      {trouble}
      <h3 className="game-heading mb-3">The rule you broke</h3>
      <BrokenRule breach={won} />
      {!lesson && !trouble && <p className="mt-4 text-13 text-ink-3">The server is confirming your win…</p>}
      {lesson && (
        <>
          <h3 className="game-heading block">
            The bug: <WithCode>{lesson.bug}</WithCode>
          </h3>
          <p className="my-3 font-serif text-16">
            <WithCode>{lesson.text}</WithCode>
          </p>
          <Fix fix={lesson.fix} />
        </>
      )}
      {others.length > 0 && <h3 className="game-heading mb-2">Also broken on the way</h3>}
      {others.map(({ check, rule, marks }) => (
        <p key={check} className="text-13 text-ink-2">
          {rule}, at move {position.marks[marks.at(-1)!]!.move}
        </p>
      ))}
    </>
  );
}

const elements = { kept: 'span', removed: 'del', added: 'ins' } as const;

function Fix({ fix }: Pick<Lesson, 'fix'>) {
  const texts = fix.map(({ text }) => text);
  const tokens = useColours(texts, 'javascript');
  return (
    <code className="listing" translate="no">
      {fix.map((one, nth) => {
        const Line = elements[one.kind];
        const sign = one.kind === 'added' ? '+' : one.kind === 'removed' ? '−' : one.line;
        const above = fix[nth - 1];
        const skips = one.kind === 'kept' && above?.kind === 'kept' && above.line + 1 < one.line;
        return (
          <Line
            key={nth}
            data-line={sign}
            className={skips ? 'border-t border-dashed border-line-strong' : undefined}
            style={hangingIndent(one.text)}
          >
            {one.kind !== 'kept' && <span className="sr-only select-none">{one.kind}: </span>}
            <Coloured text={one.text} tokens={tokens?.[nth]} />
            {'\n'}
          </Line>
        );
      })}
    </code>
  );
}
