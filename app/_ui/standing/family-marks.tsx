/** Draws a family's marks as nodes on a line, like events of a process, with its awards below them. */
import { Award as AwardIcon, Check } from 'lucide-react';
import { type FamilyMark, familyMarkNames } from '#content/standing/family-marks.ts';
import type { Award } from '#content/standing/awards.ts';
import { smallIcon } from '../signs/icon.ts';

interface FamilyMarksProps {
  marks: readonly FamilyMark[];
  awards?: readonly Award[];
  /** The marks to stress, because the learner has just reached them. */
  fresh?: readonly FamilyMark['id'][];
  className?: string;
}

export function FamilyMarks({ marks, awards = [], fresh = [], className }: FamilyMarksProps) {
  return (
    <div className={className}>
      <ol aria-label="How far you are" className="family-marks">
        {marks.map(({ id, reached }) => (
          <li key={id} data-mark={id} data-reached={reached} data-fresh={fresh.includes(id)}>
            <span className="mark-node" aria-hidden="true">
              {reached && <Check size={11} strokeWidth={3.5} />}
            </span>
            {familyMarkNames[id]}
            <span className="sr-only">{reached ? ': done' : ': not yet'}</span>
          </li>
        ))}
      </ol>
      {awards.length > 0 && (
        <ul aria-label="Earned" className="mt-2 flex max-w-[22rem] flex-wrap gap-1.5 text-12">
          {awards.map(({ title, text }) => (
            <li key={title} title={text} className="flex items-center gap-1 rounded-1 bg-ai-soft px-1.5 py-0.5">
              <AwardIcon {...smallIcon} className="flex-none text-ai" />
              {title}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
