'use client';
/** Keeps colleagues' queues away from this text while it is open, or says that a colleague was first. */
import { useEffect, useState } from 'react';
import { holdRenewalMs } from '#contract/teaching/review-limits.ts';
import { minuteMs } from '#contract/time-units.ts';
import { keepOpen } from '#server/work/review/actions.ts';

/** Long enough to read the report in another tab. A forgotten tab then lets go. */
const idleMsMax = 20 * minuteMs;

export function HoldNote({ writing, heldElsewhere }: { writing: string; heldElsewhere: boolean }) {
  const [isHeld, setHeld] = useState(heldElsewhere);
  useEffect(() => {
    const listening = new AbortController();
    let usedMs = Date.now();
    for (const type of ['keydown', 'pointerdown', 'wheel'])
      addEventListener(type, () => (usedMs = Date.now()), { signal: listening.signal, passive: true });
    const renew = async () => {
      if (Date.now() - usedMs > idleMsMax) return;
      // The next renewal makes up for a lost one.
      const answer = await keepOpen({ writing }).catch(() => null);
      if (answer?.kind === 'done') setHeld(answer.heldElsewhere);
    };
    const timer = setInterval(() => void renew(), holdRenewalMs);
    return () => {
      listening.abort();
      clearInterval(timer);
    };
  }, [writing]);
  return (
    <div aria-live="polite">
      {isHeld && (
        <p className="note note-ochre mx-auto mt-2 max-w-[41rem]">
          A colleague has this text open, and may decide before you do.
        </p>
      )}
    </div>
  );
}
