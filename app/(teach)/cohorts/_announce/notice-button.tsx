'use client';
/** Posts, changes and removes a cohort's notice. Closing the dialog keeps what was typed. */
import { useId, useState } from 'react';
import { noticeLengthMax, noticeTextSchema } from '#contract/teaching/announcements.ts';
import { setNotice } from '#server/work/announcement/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { AnnounceForm } from './announce-form.tsx';
import { useAnnouncing } from './use-announcing.ts';

/** `saved`: the notice's text, or ''. */
export function NoticeButton({ cohort, saved }: { cohort: string; saved: string }) {
  const id = useId();
  const [open, setOpen] = useState(false);
  const close = () => setOpen(false);
  const announcing = useAnnouncing(`notice ${cohort}`, saved, (text) => setNotice({ cohort, text }), close);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{saved ? 'Edit notice' : 'Post notice'}</Button>
      {open && (
        <Dialog id={id} title="Notice for all learners" onClose={close} className="w-[34rem]">
          <AnnounceForm
            announcing={announcing}
            labelledBy={id}
            hint="It shows on their home page, and at once in open attempts, even those from memory."
            schema={noticeTextSchema}
            lengthMax={noticeLengthMax}
            words={{ save: 'Post', remove: 'Remove notice', empty: 'Write a notice first.' }}
            look="primary"
          >
            <Button look="ghost" className="ml-auto" onClick={close}>
              Close
            </Button>
          </AnnounceForm>
        </Dialog>
      )}
    </>
  );
}
