/** An instructor's steps: they link their course to a cohort, and choose its assignments. */
import type { ComponentProps } from 'react';
import { MakeCohort } from '#app/(teach)/cohorts/_cohort/make-cohort.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { AssignmentLink } from '#domain/platform/links.ts';
import { chooseByLaunch, makeCohortByLaunch, pickCohortByLaunch } from '#server/entrances/lti/actions.ts';
import type { Launch } from '#server/entrances/lti/launches.ts';
import { listChoices } from '#server/entrances/lti/link-course.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { listedNames } from '#ui/text/listed-names.ts';
import { LaunchForm } from './launch-form.tsx';
import { Narrow, SignedInAs } from './layouts.tsx';

const Option = ({ label, note, ...input }: ComponentProps<'input'> & { label: string; note: string }) => (
  <label className="flex cursor-pointer items-start gap-3 border-t border-line py-2">
    <input className="mt-0.5 size-4 flex-none accent-ai" {...input} />
    <span>
      <bdi>{visibleText(label)}</bdi>
      <span className="block text-12 text-ink-2">{note}</span>
    </span>
  </label>
);

export async function LinkCourse({ launch, actor }: { launch: Launch; actor: Actor }) {
  const { existing, sources, original } = await listChoices(launch, actor);
  const { title } = launch.message.course;
  return (
    <Narrow title={`Set up ${title}`}>
      <p className="text-ink-2">
        This course needs a cohort. Continue only if you lead the course, because colleagues who come later will be
        assistants.
      </p>
      <SignedInAs actor={actor} />
      {original && (
        <p className="note">The course’s links work in the cohort that they came from, and in its copies.</p>
      )}
      {existing.length > 0 && (
        <Fold title="Use a cohort that you already teach" aside={existing.length}>
          <div className="pb-4">
            <LaunchForm action={pickCohortByLaunch} launch={launch.id} act="Use this cohort">
              <fieldset aria-label="Cohort">
                {existing.map(({ id, name, courses }) => {
                  const note = courses.length > 0 ? `Already linked to ${listedNames(courses)}` : '';
                  return <Option key={id} type="radio" name="cohort" value={id} required label={name} note={note} />;
                })}
              </fieldset>
            </LaunchForm>
          </div>
        </Fold>
      )}
      <MakeCohort action={makeCohortByLaunch} sources={sources} copy={original} name={title}>
        <input type="hidden" name="launch" value={launch.id} />
      </MakeCohort>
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
      <LaunchForm action={chooseByLaunch} launch={launch.id} act={`Add to ${launch.platform.name}`}>
        <fieldset aria-label="Assignments" className="border-b border-line">
          {links.map((link) => {
            const input = several ? { type: 'checkbox', name: link.key } : { type: 'radio', name: 'link' };
            return <Option key={link.key} {...input} value={link.key} label={link.title} note={noteOn(link)} />;
          })}
        </fieldset>
      </LaunchForm>
    </Narrow>
  );
}
