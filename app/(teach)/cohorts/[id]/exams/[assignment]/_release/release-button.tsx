'use client';
/** Lets an instructor choose what learners get of an exam's own katas, and names those who have yet to sit them. */
import { useState, type SubmitEvent } from 'react';
import { useSending } from '#app/(teach)/cohorts/_forms/use-sending.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { releaseLevels, type ReleaseLevel } from '#contract/teaching/release.ts';
import { releaseExam } from '#server/summaries/release/actions.ts';
import type { KataRelease } from '#server/summaries/release/release.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Choice } from '#ui/controls/choice.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { levelWords, releaseNotes, sitterWords } from './release-words.ts';

interface Releasing {
  of: AssignmentKey;
  releases: readonly KataRelease[];
}

export function ReleaseButton({ of, releases }: Releasing) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => setOpen(true)}>
        Release
      </Button>
      {open && <ReleaseDialog of={of} releases={releases} onClose={() => setOpen(false)} />}
    </>
  );
}

function ReleaseDialog({ of, releases, onClose }: Releasing & { onClose: () => void }) {
  const { refreshNow } = useRefresh();
  const { send, pending, refusal } = useSending();
  const [chosen, setChosen] = useState<Record<string, ReleaseLevel>>({});
  const save = (event: SubmitEvent) => {
    event.preventDefault();
    // A kata that was left alone keeps a colleague's release.
    const katas = releases
      .filter(({ kata, byDates }) => byDates || kata in chosen)
      .map(({ kata, level }) => ({ kata, level: chosen[kata] ?? level }));
    send(
      () => releaseExam({ ...of, katas }),
      () => {
        onClose();
        refreshNow();
      },
    );
  };
  return (
    <Dialog hanging title="Release the exam" onClose={onClose} className="w-[34rem] text-14">
      <form onSubmit={save} className="mt-1 grid grid-cols-1 gap-4 text-13">
        <p className="text-ink-2">Choose what learners see once they have sat it. You can take a release back.</p>
        {releases.map((release) => (
          <KataChoice
            key={release.kata}
            release={release}
            level={chosen[release.kata] ?? release.level}
            onChoose={(level) => setChosen({ ...chosen, [release.kata]: level })}
          />
        ))}
        <RefusalNote message={refusal} className="wrap-anywhere" />
        <div className="flex flex-wrap gap-2">
          <Button type="submit" look="primary" aria-disabled={pending}>
            Save release
          </Button>
          <Button onClick={onClose}>Cancel</Button>
        </div>
      </form>
    </Dialog>
  );
}

interface KataChoiceProps {
  release: KataRelease;
  level: ReleaseLevel;
  onChoose: (level: ReleaseLevel) => void;
}

function KataChoice({ release, level, onChoose }: KataChoiceProps) {
  const sitters = sitterWords(release);
  return (
    <fieldset className="min-w-0 wrap-anywhere">
      <legend className="field-label">
        <bdi>{visibleText(release.title)}</bdi>
      </legend>
      {releaseLevels.map((one) => (
        <Choice
          key={one}
          name={release.kata}
          {...levelWords[one]}
          checked={one === level}
          onChange={() => onChoose(one)}
        />
      ))}
      {sitters.length === 0 ? (
        <p className="mt-2 text-ink-2">Nobody is still to sit it.</p>
      ) : (
        <div className="note note-ochre mt-2 grid gap-1">
          {sitters.map((line) => (
            <p key={line}>{line}</p>
          ))}
          <p>Classmates could pass on what you release. Other dates can ask another kata.</p>
        </div>
      )}
      {releaseNotes(release, level).map((note) => (
        <p key={note} className="mt-2">
          {note}
        </p>
      ))}
    </fieldset>
  );
}
