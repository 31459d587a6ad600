'use client';
/** The room's one open dialog. It keeps the learners as they were when it opened, so no refresh changes whom it reaches. */
import { LearnerTime, type Clock } from '#app/(teach)/cohorts/_time/more-time.tsx';
import { WindowDialog } from '#app/(teach)/cohorts/_windows/window-dialog.tsx';
import { admitLearnerByForm } from '#server/cohorts/linked/actions.ts';
import type { RoomRow } from '#server/summaries/room/select-room.ts';
import { Question } from '#ui/controls/ask-first.tsx';
import type { DoneRow, WritingRow } from './groups.ts';
import { nameOf } from './learner-name.tsx';
import { RoomTime, type Everyone, type RoomSetting } from './room-time.tsx';
import { heldBackWords } from './row-words.ts';

export type Asked =
  | { kind: 'time'; row: WritingRow | DoneRow }
  | ({ kind: 'time-for-all' } & Everyone)
  | { kind: 'admit'; row: RoomRow }
  | { kind: 'window'; account: string };

export function RoomDialog({ asked, exam, clock, ...closing }: RoomSetting & { asked: Asked }) {
  switch (asked.kind) {
    case 'time': {
      const { row } = asked;
      const learner = { id: row.id, name: nameOf(row), hasLeft: row.hasLeft };
      return (
        <LearnerTime cohort={exam.cohort} learner={learner} clocks={[clockIn(row, exam.assignment)]} {...closing} />
      );
    }
    case 'time-for-all':
      return <RoomTime {...asked} exam={exam} clock={clock} {...closing} />;
    case 'admit':
      return (
        <Question
          question={
            <>
              Admit <bdi>{nameOf(asked.row)}</bdi>?
            </>
          }
          yes="Admit"
          action={admitLearnerByForm}
          fields={{ ...exam, account: asked.row.id }}
          onClose={closing.onClose}
          onDone={(message) => closing.onDone({ message })}
        >
          <p>{heldBackWords[asked.row.heldBack!].risk}</p>
        </Question>
      );
    case 'window':
      return <WindowDialog {...exam} account={asked.account} onClose={closing.onClose} />;
  }
}

function clockIn({ place, grade }: WritingRow | DoneRow, exam: string): Clock {
  const sitting = { attempt: place.attempt, title: 'This exam', exam };
  if (place.kind === 'writing') return { kind: 'running', ...sitting };
  const leftMs = place.by === 'learner' ? place.deadlineMs - place.endedMs : null;
  return {
    kind: 'ended',
    ...sitting,
    leftMs,
    isAdjusted: grade?.isAdjusted ?? false,
    hasPractised: place.hasPractised,
  };
}
