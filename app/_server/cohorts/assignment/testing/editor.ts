/** Edits a course as its page does, for database tests. */
import { defaultTerms, type Terms } from '#content/course/terms.ts';
import type { Preview } from '#contract/teaching/point-changes.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someCohort } from '../../incident/testing/own-incident.ts';
import { selectOptionalCourse } from '../select-course.ts';
import { assignmentSchema, setAssignment, setInCourse } from '../set-assignment.ts';
import { setSettings, settingsSchema } from '../set-settings.ts';

export function editorOf(cohort: string, instructor: Actor) {
  const read = async () => (await selectOptionalCourse(instructor, cohort))!;
  const entry = async (id: string) => (await read()).entries.find((one) => one.id === id)!;
  const edit = (confirmed?: Preview) => ({ cohort, confirmation: confirmed?.confirmation });
  const save = (subject: object, terms: Terms, confirmed?: Preview) =>
    setAssignment(instructor, assignmentSchema.parse({ ...edit(confirmed), subject, terms }));
  const changeFrom = (seen: Terms, assignment: string, edits: Partial<Terms>, confirmed?: Preview) =>
    save({ assignment, seen }, { ...seen, ...edits }, confirmed);
  return {
    cohort,
    instructor,
    read,
    entry,
    changeFrom,
    add: (kata: string, terms: Partial<Terms>) => save({ kata }, { ...defaultTerms, ...terms }),
    change: async (id: string, edits: Partial<Terms>, confirmed?: Preview) =>
      changeFrom((await entry(id)).terms, id, edits, confirmed),
    place: (assignment: string, isSet: boolean, confirmed?: Preview) =>
      setInCourse(instructor, { ...edit(confirmed), assignment, isSet }),
    settle: (settings: object, confirmed?: Preview) =>
      setSettings(instructor, settingsSchema.parse({ ...edit(confirmed), ...settings })),
  };
}

/** Its cohort is like an upgraded one: the required katas are set, but have no rows. */
export async function someEditor() {
  const { cohort, instructor } = await someCohort();
  return editorOf(cohort, instructor);
}
