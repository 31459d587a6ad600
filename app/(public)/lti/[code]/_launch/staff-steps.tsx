/** Where a launch stops for staff: in Canvas's Student View, and until an instructor confirms them. */
import { visibleText } from '#content/words/visible-text.ts';
import type { AssignmentLink } from '#domain/platform/links.ts';
import type { Launch } from '#server/entrances/lti/launches.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { buttonClass } from '#ui/controls/button.tsx';
import { Narrow } from './layouts.tsx';

/** A teacher may show this page to the class, so it names no kata that any learner must not know yet. */
function destinationWords(link: AssignmentLink | undefined): string {
  if (link === undefined) return 'It leads to their home page, with the course.';
  const { assignment, title, isHidden } = link;
  const { supervised, definition } = assignment;
  if (supervised) return `It leads to the start of “${title}” during their window, and otherwise to their home page.`;
  // An exam that asks an own kata hides its homework too.
  return isHidden || definition.own
    ? `It leads to the kata of “${title}” once that is open to them, and until then to their home page.`
    : `It leads to the kata “${definition.title}”.`;
}

export const Preview = ({ launch, link }: { launch: Launch; link: AssignmentLink | undefined }) => (
  <Narrow title="This link works for learners">
    <p>{visibleText(destinationWords(link))}</p>
    <p className="text-ink-2">
      At their first click, learners create an account and join <bdi>{visibleText(launch.course!.cohort.name)}</bdi>.
      Student View gets no account and no grades. To try the kata, leave Student View and click again.
    </p>
  </Narrow>
);

export const WaitForInstructor = ({ launch }: { launch: Launch }) => (
  <Narrow title="An instructor must confirm you">
    <KeepFresh />
    <p>
      Assistants can see learners’ work and exams’ solutions. Ask an instructor of{' '}
      <bdi>{visibleText(launch.course!.cohort.name)}</bdi> to confirm you, on the cohort’s page.
    </p>
    <a href={`/lti/${launch.id}`} className={buttonClass({ size: 'big' })}>
      Check again
    </a>
  </Narrow>
);
