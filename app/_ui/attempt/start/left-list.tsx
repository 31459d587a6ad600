'use client';
/**
 * "Kept in this browser": texts from ended attempts that never reached the server. The learner can view, reuse or,
 * after confirming, discard them.
 */
import { Check } from 'lucide-react';
import { useState } from 'react';
import type { Mode } from '#contract/attempt/attempt.ts';
import { Button } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { Moment } from '#ui/time/moment.tsx';
import { attemptName } from '../mode-words.ts';
import { DiscardDialog } from './discard-dialog.tsx';
import { LeftDialog } from './left-dialog.tsx';
import { differenceOf, extentOf } from './left-words.ts';
import { isSame, type Left, type LeftBehind } from './use-left-behind.ts';

interface LeftListProps {
  behind: LeftBehind;
  /** The attempts that the copies may belong to. */
  attempts: readonly { id: string; mode: Mode; number: number }[];
}

/** Renders nothing if there are no such texts. */
export function LeftList({ behind, attempts }: LeftListProps) {
  const { lefts, chosen, choose } = behind;
  const [asking, setAsking] = useState<{ left: Left; to: 'view' | 'discard' } | null>(null);
  if (lefts.length === 0) return null;
  const nameOf = (left: Left) => {
    const attempt = attempts.find(({ id }) => id === left.attempt);
    return attempt ? attemptName(attempt) : 'An attempt';
  };
  const close = () => setAsking(null);
  return (
    <section className="left-behind" aria-label="Kept in this browser">
      <h3>Kept in this browser</h3>
      <p>
        This work never reached the server because the attempt ended elsewhere. It stays here until you reuse or discard
        it.
      </p>
      <ul>
        {lefts.map((left) => (
          <li key={`${left.attempt} ${left.copy.tab}`}>
            <p>
              <b>{nameOf(left)}</b>, written <Moment ms={left.copy.changedAt} />
              <span className="block text-12 text-ink-3">{describe(left)}</span>
            </p>
            <span>
              <Button onClick={() => setAsking({ left, to: 'view' })}>View</Button>
              <Button aria-pressed={isSame(left, chosen)} onClick={() => choose(isSame(left, chosen) ? null : left)}>
                {isSame(left, chosen) && <Check {...smallIcon} />}
                Reuse
              </Button>
              <Button look="ghost" onClick={() => setAsking({ left, to: 'discard' })}>
                Discard
              </Button>
            </span>
          </li>
        ))}
      </ul>
      <p role="status">
        {chosen && 'A new practice attempt will open with this text. An attempt with a clock starts afresh.'}
      </p>
      {asking?.to === 'view' && <LeftDialog left={asking.left} name={nameOf(asking.left)} onClose={close} />}
      {asking?.to === 'discard' && (
        <DiscardDialog
          name={nameOf(asking.left)}
          extent={extentOf(asking.left.shown)}
          onDiscard={() => {
            behind.discard(asking.left);
            close();
          }}
          onClose={close}
        />
      )}
    </section>
  );
}

function describe({ shown, known }: Left): string {
  const difference = known.kind === 'missing' ? differenceOf(shown, known.last) : 'not compared with the server yet';
  return `${extentOf(shown)}; ${difference}`;
}
