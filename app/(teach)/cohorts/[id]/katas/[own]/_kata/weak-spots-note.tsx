/** The mutants that the judge may miss in one version. It stays when a later upload replaces that version's report. */
import { Fragment } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { type WeakSpot, weakSpotSchema } from '#contract/folder/task.ts';
import type { WeakVersion } from '#domain/work/own-kata/use.ts';

const labels: Record<WeakSpot['kind'], string> = {
  missed: 'Passed with at least one seed',
  rare: 'Caught, but by few executions',
};

export function WeakSpotsNote({ version, weakSpots }: WeakVersion) {
  const groups = weakSpotSchema.shape.kind.options
    .map((kind) => ({ kind, spots: weakSpots.filter((spot) => spot.kind === kind) }))
    .filter(({ spots }) => spots.length > 0);
  return (
    <div className="note note-ochre mt-4 grid gap-1 wrap-anywhere">
      <p className="font-medium">In version {version}, the judge’s search may miss the bugs of these mutants.</p>
      {groups.map(({ kind, spots }) => (
        <p key={kind}>
          {labels[kind]}:{' '}
          {spots.map(({ mutant }, index) => (
            <Fragment key={mutant}>
              {index > 0 && ', '}
              <code translate="no">{visibleText(mutant)}</code>
            </Fragment>
          ))}
          .
        </p>
      ))}
      <p>
        Unless a mutant’s edit is harmless, a learner with its bug may pass, so look for it when you read their code.
        Learners don’t see this note.
      </p>
    </div>
  );
}
