'use client';
/** The desk for a submitted text: the text on the left, its status and key on the right. */
import { counted } from '#contract/text/counted.ts';
import { useFreshPage } from '#ui/browser/use-fresh-page.ts';
import { Desk, Pane, useFront } from '#ui/desk/desk.tsx';
import { MarkingHead } from '#ui/desk/marking-head.tsx';
import { usedText } from '#ui/history/time-words.ts';
import { ProseDiverged } from '#ui/prose/drafting/prose-diverged.tsx';
import { assessmentShape } from '#ui/prose/review/review-prose.ts';
import { ShortcomingsNote } from '#ui/prose/shortcomings-note.tsx';
import { WritingText } from '#ui/prose/writing-text.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { MarksPane } from './marks-pane.tsx';
import { useAssessment } from './use-assessment.ts';
import type { WritingDeskProps } from './writing-desk-props.ts';

const closed =
  'This self-assessment is closed. Either you submitted it elsewhere, or your instructor now reviews this work.';

export function WritingDesk(props: WritingDeskProps) {
  const { writing } = props;
  const { rubric, reviews, may } = writing;
  useFreshPage();
  // A phone opens on the key if there is something to mark or an outcome to read.
  const front = useFront<'text' | 'key'>(may.selfAssess || reviews.length > 0 ? 'key' : 'text');
  const assessment = useAssessment(props);
  const { work } = assessment;
  const keyTitle = rubric ? 'Key and marks' : 'Status';
  return (
    <>
      <Desk
        head={<MarkingHead work={work} to={`/writings/${writing.id}`} why={closed} />}
        tabs={[
          { name: 'text', label: 'Text' },
          { name: 'key', label: keyTitle },
        ]}
        front={front}
        className="desk desk-two"
      >
        <TextPane page={props} current={assessment.assessing ? assessment.current : null} />
        <MarksPane title={keyTitle} writing={writing} assessment={assessment} />
      </Desk>
      {rubric && <ProseDiverged draft={work.draft} what="assessment" shape={assessmentShape(rubric)} />}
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
        <WritingText text={writing.text} quoted={quoted} remarks={remarks} current={current} />
      </div>
    </Pane>
  );
}
