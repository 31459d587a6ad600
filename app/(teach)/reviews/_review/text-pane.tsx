'use client';
/** The submitted text, or its changes since the previous version. */
import { useState, type ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import { Pane } from '#ui/desk/desk.tsx';
import { usedText } from '#ui/history/time-words.ts';
import type { Quoted } from '#ui/prose/quotation-state.tsx';
import { ShortcomingsNote } from '#ui/prose/shortcomings-note.tsx';
import { WritingText } from '#ui/prose/writing-text.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { HoldNote } from './hold-note.tsx';

interface TextPaneProps {
  writing: WritingDetail;
  name: string;
  quoted: Quoted | undefined;
  changes: ReactNode;
  related: ReactNode;
  heldElsewhere: boolean;
  current: string | null;
  beside: ((line: string) => ReactNode) | undefined;
}

export function TextPane({ writing, name, quoted, changes, related, heldElsewhere, current, beside }: TextPaneProps) {
  const [shown, setShown] = useState<'whole' | 'changes'>('whole');
  const remarks = writing.reviews.flatMap(({ remarks: each, by }) => each.map((remark) => ({ ...remark, by })));
  // The model answers stand in the key's pane.
  const keys = writing.rubric?.keys?.map(({ claimKey, whyRight }) => ({ claimKey, whyRight }));
  return (
    <Pane name="text" label="Text" className="desk-write">
      <div className="pane-head flex-wrap gap-y-1 bg-panel py-2">
        <h2 className="min-w-0 wrap-anywhere">
          <bdi>{visibleText(writing.writer)}</bdi>
        </h2>
        <span className="grow text-12 text-ink-3">
          {name}; {counted(writing.words, 'word')}
          {writing.used && `, ${usedText(writing.used)}`}, submitted <Moment ms={writing.createdAt.getTime()} />
        </span>
        {related}
        {changes !== null && (
          <span className="segmented segmented-small" role="group" aria-label="View">
            <button type="button" aria-pressed={shown === 'whole'} onClick={() => setShown('whole')}>
              As submitted
            </button>
            <button type="button" aria-pressed={shown === 'changes'} onClick={() => setShown('changes')}>
              What changed
            </button>
          </span>
        )}
      </div>
      <div className="pane-body" tabIndex={0} role="region" aria-label="Submitted work">
        {writing.may.review && <HoldNote writing={writing.id} heldElsewhere={heldElsewhere} />}
        <ShortcomingsNote writing={writing} />
        {shown === 'whole' ? (
          <WritingText
            text={writing.text}
            quoted={quoted}
            keys={keys}
            remarks={remarks}
            current={current}
            beside={beside}
          />
        ) : (
          changes
        )}
      </div>
    </Pane>
  );
}
