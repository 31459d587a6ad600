'use client';
/** The desk for a submitted text: the text on the left, its status and key on the right. */
import type { ReactNode } from 'react';
import { checkClosed, useAssessment, type AssessmentSettings } from '#app/(learn)/_written/use-assessment.ts';
import { counted } from '#contract/text/counted.ts';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import { Desk, Pane, useFront } from '#ui/desk/desk.tsx';
import { MarkingHead } from '#ui/desk/marking-head.tsx';
import { usedText } from '#ui/history/time-words.ts';
import { ProseDiverged } from '#ui/prose/drafting/prose-diverged.tsx';
import type { Quoted } from '#ui/prose/quotation-state.tsx';
import { assessmentShape } from '#ui/prose/review/review-prose.ts';
import { ShortcomingsNote } from '#ui/prose/shortcomings-note.tsx';
import { WritingText } from '#ui/prose/writing-text.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { MarksPane, paneTitle } from './marks-pane.tsx';

interface WritingDeskProps extends AssessmentSettings {
  name: string;
  quoted: Quoted | undefined;
  /** What follows a text that needs nothing more from its writer. */
  after: ReactNode;
}

export function WritingDesk(props: WritingDeskProps) {
  const { writing, after } = props;
  const { rubric, reviews, may } = writing;
  useFreshPage();
  // A phone opens on the key if there is something to do or an outcome to read.
  const front = useFront<'text' | 'key'>(
    may.selfAssess || reviews.length > 0 || writing.state.kind === 'missed' || after ? 'key' : 'text',
  );
  const assessment = useAssessment(props);
  const { work } = assessment;
  return (
    <>
      <Desk
        head={<MarkingHead work={work} to={`/writings/${writing.id}`} why={checkClosed} />}
        tabs={[
          { name: 'text', label: 'Text' },
          { name: 'key', label: paneTitle(writing) },
        ]}
        front={front}
        className="desk desk-two"
      >
        <TextPane page={props} current={assessment.marking.current ?? null} />
        <MarksPane after={after} writing={writing} assessment={assessment} />
      </Desk>
      {rubric && <ProseDiverged draft={work.draft} what="check" shape={assessmentShape(rubric)} />}
    </>
  );
}

function TextPane({ page: { writing, name, quoted }, current }: { page: WritingDeskProps; current: string | null }) {
  const remarks = writing.reviews.flatMap(({ remarks: each, by }) => each.map((remark) => ({ ...remark, by })));
  return (
    <Pane name="text" label="Text" className="desk-write">
      <div className="pane-head flex-wrap bg-panel max-wide:gap-y-0 max-wide:py-2">
        <h1 className="text-13">{name}</h1>
        <span className="text-12 text-ink-3">
          {counted(writing.words, 'word')}
          {writing.used && `, ${usedText(writing.used)}`}, submitted <Moment ms={writing.createdAt.getTime()} />
        </span>
      </div>
      <div className="pane-body" tabIndex={0} role="region" aria-label="Submitted text">
        <ShortcomingsNote writing={writing} />
        <WritingText
          text={writing.text}
          quoted={quoted}
          keys={writing.rubric?.keys}
          remarks={remarks}
          current={current}
        />
      </div>
    </Pane>
  );
}
