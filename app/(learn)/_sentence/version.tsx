/** A submitted sentence, with its state and its reviewers' remarks. */
import { visibleText } from '#content/words/visible-text.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { RemarkNote } from '#ui/prose/remark-note.tsx';
import { HowItStands } from '../_written/how-it-stands.tsx';

export const sentenceIn = ({ text }: WritingDetail): string => (text.kind === 'explanation' ? text.sentence : '');

export function Version({ writing, className }: { writing: WritingDetail; className?: string }) {
  const remarks = writing.reviews.flatMap(({ remarks: each, by }) => each.map((remark) => ({ ...remark, by })));
  return (
    <div className={className}>
      <p className="prose mb-2 wrap-anywhere" dir="auto">
        {visibleText(sentenceIn(writing))}
      </p>
      <HowItStands writing={writing} bare />
      {remarks.map((remark, index) => (
        <RemarkNote key={index} remark={remark} />
      ))}
    </div>
  );
}
