'use client';
/** What holds for the whole course. A setting that the instructor has not touched shows what is saved. */
import { useState, type SubmitEvent } from 'react';
import { Tick } from '#app/(teach)/cohorts/_forms/tick.tsx';
import { zoneWords } from '#contract/teaching/zones.ts';
import { counted } from '#contract/text/counted.ts';
import { saveCourseSettings } from '#server/cohorts/assignment/actions.ts';
import type { ManagedCourse } from '#server/cohorts/assignment/select-course.ts';
import { useWarningOnUnload } from '#ui/browser/use-unsaved.ts';
import { Button } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { useSaving } from './use-saving.ts';
import { ZoneField } from './zone-field.tsx';

export function Settings({ course, editable }: { course: ManagedCourse; editable: boolean }) {
  const { cohort, incidents } = course;
  const [edits, setEdits] = useState<{ zone?: string; closedUntilPass?: boolean }>({});
  const [told, setTold] = useState('');
  const { save, pending, refusal, previewDialog } = useSaving(({ message }) => {
    setEdits({});
    setTold(message);
  });
  const { zone = zoneWords(course.zone), closedUntilPass = course.closedUntilPass } = edits;
  const moves = zone !== zoneWords(course.zone);
  const unsaved = moves || closedUntilPass !== course.closedUntilPass;
  useWarningOnUnload(unsaved);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const moved = moves ? { from: course.zone, to: zone } : undefined;
    save(saveCourseSettings, { cohort: cohort.id, zone: moved, closedUntilPass: edits.closedUntilPass });
  };
  return (
    <section className="mt-10 max-w-[68rem]">
      <h2 className="side-head">Settings</h2>
      <form onSubmit={submit} className="mt-4 grid max-w-[40rem] gap-4">
        <fieldset disabled={!editable} className="grid min-w-0 gap-4">
          <ZoneField value={zone} nowMs={course.nowMs} onChange={(typed) => setEdits({ ...edits, zone: typed })} />
          <Tick
            checked={closedUntilPass}
            hint="Otherwise learners can play the levels and ask for the solutions at once, even before an exam opens. A running clock or exam always closes both."
            onChange={(ticked) => setEdits({ ...edits, closedUntilPass: ticked })}
          >
            Keep solutions and Break it closed until a pass
          </Tick>
        </fieldset>
        <RefusalNote message={refusal} className="" />
        {editable && (
          <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
            <Button type="submit" aria-disabled={pending}>
              {pending ? 'Saving' : 'Save settings'}
            </Button>
            <p role="status" className="text-13 text-ink-2">
              {unsaved ? 'Unsaved changes.' : told}
            </p>
          </div>
        )}
      </form>
      <p className="mt-6 text-13">
        For outage postmortems:{' '}
        <Link href={`/cohorts/${cohort.id}/incidents`}>
          {incidents === null ? 'All incidents' : counted(incidents, 'incident')} set
        </Link>
      </p>
      {previewDialog}
    </section>
  );
}
