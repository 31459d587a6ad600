'use client';
/** The room's one open dialog. It keeps the learners as they were when it opened, so no refresh changes whom it reaches. */
import { useState } from 'react';
import { MinutesDialog } from '#app/(teach)/cohorts/_activity/minutes-dialog.tsx';
import { WindowDialog } from '#app/(teach)/cohorts/_windows/window-dialog.tsx';
import { counted } from '#contract/text/counted.ts';
import { grantExamMinutes } from '#server/summaries/room/actions.ts';
import { newTabName as newUuid } from '#ui/draft/living-tabs.ts';
import { listedNames } from '#ui/text/listed-names.ts';
import type { DoneRow, WritingRow } from './groups.ts';
import { LearnerName } from './learner-name.tsx';
import { ReopenMany, ReopenOne, type DialogSetting } from './reopen-dialogs.tsx';

/** `section` is empty for all of them, and absent if the instructor chose one learner. */
export type Asked =
  | { kind: 'grant'; rows: readonly WritingRow[]; section?: string }
  | { kind: 'reopen'; row: DoneRow }
  | { kind: 'reopen-many'; rows: readonly DoneRow[]; section: string }
  | { kind: 'window'; account: string };

export function RoomDialog({ asked, ...setting }: DialogSetting & { asked: Asked }) {
  switch (asked.kind) {
    case 'grant':
      return <Grant {...asked} {...setting} />;
    case 'reopen':
      return <ReopenOne {...asked} {...setting} />;
    case 'reopen-many':
      return <ReopenMany {...asked} {...setting} />;
    case 'window':
      return <WindowDialog {...setting.exam} account={asked.account} onClose={setting.onClose} />;
  }
}

function Grant({ rows, section, exam, onDone, onClose }: DialogSetting & Extract<Asked, { kind: 'grant' }>) {
  const [key] = useState(newUuid);
  const attempts = rows.map(({ place }) => place.attempt);
  const whom = section === undefined ? <LearnerName row={rows[0]!} /> : counted(rows.length, 'learner');
  return (
    <MinutesDialog
      title={<>Grant minutes to {whom}</>}
      label="Minutes to add"
      hint="Their clock shows the minutes at once, and may run past the window’s close. You can’t take them back."
      verb="Grant minutes"
      send={(minutes) => grantExamMinutes({ ...exam, attempts, minutes, key })}
      onDone={onDone}
      onClose={onClose}
    >
      {section !== undefined && (
        <p className="mt-2 wrap-anywhere text-ink-2">
          This reaches everyone {section && `in ${listedNames([section])} `}who is writing, silent or waiting to be
          admitted. Learners who are done or start later get nothing.
        </p>
      )}
    </MinutesDialog>
  );
}
