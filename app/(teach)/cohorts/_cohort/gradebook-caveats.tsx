/** What an instructor should know before they submit the gradebook. */
import { counted } from '#contract/text/counted.ts';
import type { Checked } from '#server/summaries/gradebook/actions.ts';
import type { Affected, Caveats } from '#server/summaries/gradebook/caveats.ts';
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
      {checked?.kind === 'found' && <Named {...checked} />}
      {sentence && <p className="note note-ochre px-2! py-2!">{sentence}</p>}
    </div>
  );
}

const sharing = ({ name, identifier, rival }: Caveats['clashes'][number]): Affected => ({
  name,
  titles: [`shares ${identifier} with ${rival}`],
});

function Named({ caveats, sendsGrades }: Extract<Checked, { kind: 'found' }>) {
  const effect = sendsGrades ? 'the platform gets no 0 for their missing work' : 'the platforms’ files leave them out';
  return (
    <>
      <AffectedNote people={caveats.offRoster}>
        They aren’t on the roster, so {effect}. On the roster’s page, add any who are missing, then match them:
      </AffectedNote>
      <AffectedNote people={caveats.formulaLike}>
        Their address, ID or username looks like a formula, so the platforms’ files leave them out. Correct it, or enter
        their grades by hand:
      </AffectedNote>
      <AffectedNote people={caveats.clashes.map(sharing)}>
        They share an identifier, so the platforms’ files leave them out. Match or correct them on the roster:
      </AffectedNote>
      <AffectedNote people={caveats.withoutId}>
        They have no student ID, so an import by ID would fail. Add it to the roster, or let Moodle match by email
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
        They gained points late, and lost nothing for it. If lateness costs any, set “Late work earns” in the
        assignment:
      </AffectedNote>
      <AffectedNote people={caveats.exempt}>
        They’re exempt, and get no score. If your platform counts that as 0, exempt them there too:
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
