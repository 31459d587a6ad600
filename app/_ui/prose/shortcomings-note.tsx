/** Marks an analysis that the deadline submitted with what it lacks. Its reviewer and its writer see the same note. */
import { Flag } from 'lucide-react';
import { shortcomingsOf } from '#content/katas/outage-postmortem/shortcomings.ts';
import { smallIcon } from '../signs/icon.ts';
import type { WrittenText } from './writing-text.tsx';

export function ShortcomingsNote({
  writing: { text, state, used, isCopy },
}: {
  writing: { text: WrittenText; state: { kind: string }; used: { mode: string } | null; isCopy: boolean };
}) {
  const shortcomings = text.kind === 'analysis' && used?.mode !== 'practice' ? shortcomingsOf(text.analysis) : [];
  if (isCopy) shortcomings.push('It is nearly the same text as its writer’s analysis of another incident.');
  if (shortcomings.length === 0) return null;
  return (
    <div className="note note-ochre mx-auto mt-2 max-w-[41rem]" data-flag="shortcomings">
      <Flag {...smallIcon} />
      <div>
        <b>Submitted as it stood at the deadline.</b>{' '}
        {!['incomplete', 'missed'].includes(state.kind) && 'It is in time, and can be accepted despite these gaps.'}
        <ul className="mt-1 list-disc pl-4">
          {shortcomings.map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
      </div>
    </div>
  );
}
