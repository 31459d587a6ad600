/** What an instructor should know before they submit the gradebook. */
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { Checked } from '#server/summaries/gradebook/actions.ts';
import type { Caveats } from '#server/summaries/gradebook/caveats.ts';
import type { Clash } from '#server/summaries/gradebook/clashes.ts';
import { AffectedNote } from './affected-note.tsx';

const ungradedWords = ({ ungraded }: Caveats): string | null =>
  ungraded > 0
    ? `${counted(ungraded, 'learner has', 'learners have')} no grades: see the gradebook’s notes for the reason.`
    : null;

/** `checked` is null until the server has answered. */
export function GradebookCaveats({ checked }: { checked: Checked | null }) {
  const sentence = checked?.kind === 'found' ? ungradedWords(checked.caveats) : checked?.message;
  return (
    <div aria-live="polite" className="grid gap-2 not-empty:mt-2">
      {checked?.kind === 'found' && <Named caveats={checked.caveats} />}
      {sentence && <p className="note note-ochre px-2! py-2!">{sentence}</p>}
    </div>
  );
}

function Named({ caveats }: { caveats: Caveats }) {
  return (
    <>
      <AffectedNote people={caveats.offRoster}>
        They aren’t on the roster, so the platforms’ files leave them out. Add or match them under Invite people:
      </AffectedNote>
      <AffectedNote people={caveats.formulaLike}>
        Their address, ID or username looks like a formula, so the platforms’ files leave them out. Correct it, or enter
        their grades by hand:
      </AffectedNote>
      <Clashes clashes={caveats.clashes} />
      <AffectedNote people={caveats.withoutId}>
        They have no student ID, so an import by ID would fail. Add it under Invite people, or let Moodle match by email
        address:
      </AffectedNote>
      <AffectedNote people={caveats.hitByError}>
        The judge failed on their work, so their points are empty or may change. If that lasts, adjust the points or ask
        the operator to regrade:
      </AffectedNote>
      <AffectedNote people={caveats.awaitingVerdict}>
        They’re waiting for a verdict, so their points are empty or may change. Export again shortly:
      </AffectedNote>
      <AffectedNote people={caveats.stillExamined}>
        They’re writing an exam or can still start it, so its points are empty or may change:
      </AffectedNote>
      <AffectedNote people={caveats.lateInFull}>
        They were late, but the platforms’ files give them full points. Adjust their points if lateness costs any:
      </AffectedNote>
      <AffectedNote people={caveats.absent}>They were absent from an exam, and get 0 for it:</AffectedNote>
      <AffectedNote people={caveats.examsOnly}>
        They share only their exams, so their other points are empty:
      </AffectedNote>
      <AffectedNote people={caveats.awaitingReview}>They lack only a review for more points:</AffectedNote>
      <AffectedNote people={caveats.lackingWriting}>They lack only a sentence or a revision:</AffectedNote>
      <AffectedNote people={caveats.overtaken}>Later work would earn more than their adjusted points:</AffectedNote>
      <AffectedNote people={caveats.left}>They left, but the files keep their grades:</AffectedNote>
    </>
  );
}

/** A wrong column may give a whole class the same identifier. */
const shownMax = 5;

function Clashes({ clashes }: { clashes: readonly Clash[] }) {
  if (clashes.length === 0) return null;
  return (
    <div className="note note-ochre flex-col gap-1! px-2! py-2!">
      <p>
        The platforms’ files leave out {counted(clashes.length, 'learner')} with a shared identifier. Match or correct
        them under Invite people.
      </p>
      <ul className="list-disc pl-4 wrap-anywhere">
        {clashes.slice(0, shownMax).map(({ name, identifier, rival }, index) => (
          <li key={index}>
            <bdi className="font-medium">{visibleText(name)}</bdi> shares <bdi>{visibleText(identifier)}</bdi> with{' '}
            <bdi>{visibleText(rival)}</bdi>.
          </li>
        ))}
      </ul>
      {clashes.length > shownMax && <p>The gradebook’s notes name them all.</p>}
    </div>
  );
}
