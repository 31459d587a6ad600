/** A learner's sittings of this cohort's exams. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import type { LearnerSheet } from '#server/summaries/learner/sheet.ts';
import { Link } from '#ui/controls/link.tsx';
import { modeName } from '#ui/history/mode-name.ts';
import { DatedLine } from './dated-lines.tsx';

export function Sittings({ sittings, own }: Pick<LearnerSheet, 'sittings'> & { own: boolean }) {
  if (sittings.length === 0) return null;
  return (
    <Panel id="sittings" title="Exams">
      <p className="max-w-[68ch] py-2 text-13 text-ink-2">
        An exam’s drafts, verdicts and grade stay with the cohort, even if {own ? 'you' : 'they'} leave or share nothing
        else.
      </p>
      <ul className="lines">
        {sittings.map(({ id, mode, examKind, sittingOf, startedAt }) => (
          <DatedLine key={id} at={startedAt}>
            <Link href={`/attempts/${id}`}>
              {modeName(mode, examKind)}: <bdi>{visibleText(sittingOf!)}</bdi>
            </Link>
          </DatedLine>
        ))}
      </ul>
    </Panel>
  );
}
