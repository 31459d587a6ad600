/** An instructor's steps: they link their course to a cohort, and choose its assignments. */
import { MakeCohort } from '#app/(teach)/cohorts/_cohort/make-cohort.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { AssignmentLink } from '#domain/platform/links.ts';
import { makeCohortByLaunch, pickCohortByLaunch } from '#server/entrances/lti/actions.ts';
import type { Launch } from '#server/entrances/lti/launches.ts';
import { listChoices } from '#server/entrances/lti/link-course.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Choice } from '#ui/controls/choice.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { ActionForm } from '#ui/controls/form.tsx';
import { SignedInAs } from '#ui/shell/signed-in-as.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { ChooseForm } from './choose-form.tsx';
import { Narrow } from './layouts.tsx';

export async function LinkCourse({ launch, actor }: { launch: Launch; actor: Actor }) {
  const { existing, sources, original } = await listChoices(launch, actor);
  const { title } = launch.message.course;
  const last = launch.course?.cohort;
  const hidden = { launch: launch.id };
  return (
    <Narrow title={last ? `Start a new term in ${title}?` : `Set up ${title}`}>
      {last ? (
        <p className="text-ink-2">
          Its cohort is archived, and keeps <a href={`/cohorts/${last.id}`}>its final grades</a>. Start a new term once
          you have reset the course in {launch.platform.name}. No more of last term’s grades will then go there.
        </p>
      ) : (
        <p className="text-ink-2">
          This course needs a cohort, which learners will join only from {launch.platform.name}. Continue if you lead
          the course. You’ll confirm the colleagues who come later.
        </p>
      )}
      <SignedInAs actor={actor} />
      {original && (
        <p className="note">The course’s links work in the cohort that they came from, and in its copies.</p>
      )}
      {existing.length > 0 && (
        <Fold title="Use a cohort that you already teach" aside={existing.length}>
          <ActionForm action={pickCohortByLaunch} hidden={hidden} className="pb-4" act="Use this cohort">
            <fieldset aria-label="Cohort">
              {existing.map(({ id, name, courses }) => {
                const note = courses.length > 0 ? `Already linked to ${listedNames(courses)}` : '';
                return <Choice key={id} name="cohort" value={id} required label={visibleText(name)} note={note} />;
              })}
            </fieldset>
          </ActionForm>
        </Fold>
      )}
      <MakeCohort action={makeCohortByLaunch} sources={sources} copy={original} name={title} hidden={hidden} />
    </Narrow>
  );
}

const noteOn = ({ assignment, title, points }: AssignmentLink): string =>
  counted(assignment.points, 'point') +
  (points === assignment.points ? '' : `, scaled to ${points}`) +
  (title === assignment.title ? '' : `. Its own title, “${assignment.title}”, would reveal its kata`);

interface ChooseProps {
  launch: Launch;
  cohort: { id: string; name: string };
  links: AssignmentLink[];
}

export function Choose({ launch, cohort, links }: ChooseProps) {
  const several = launch.message.choosing!.accept_multiple;
  return (
    <Narrow title={`Add to ${launch.message.course.title}`}>
      <KeepFresh />
      <p className="text-ink-2">
        The platform takes each title and its points as they are now, so{' '}
        <a href={`/cohorts/${cohort.id}/course`} target="_blank">
          set the course of <bdi>{visibleText(cohort.name)}</bdi>
        </a>{' '}
        first.
      </p>
      <ChooseForm launch={launch.id} act={`Add to ${launch.platform.name}`}>
        <fieldset aria-label="Assignments">
          {links.map((link) => {
            const input = { type: several ? 'checkbox' : 'radio', name: several ? link.key : 'link', value: link.key };
            return <Choice key={link.key} {...input} label={visibleText(link.title)} note={noteOn(link)} />;
          })}
        </fieldset>
      </ChooseForm>
    </Narrow>
  );
}
