/** Reads what a cohort measures its learners against. Checks no policy. */
import { courseOf, type StoredCourse } from '#content/course/course.ts';
import type { DatedCourse } from '#content/course/due.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';
import { momentOf } from '../cohort/moment-of.ts';
import { storedZone } from '../cohort/time-zone.ts';
import { windowOf } from './exam-windows.ts';

export type CourseRow = StoredCourse & { timeZone: string };

/** Of the cohort `c`. Learners' pages read them too, so they leave out the room codes. */
export const courseColumns = Prisma.sql`c."timeZone", c.languages, c.incidents, c."personalIncidents", c."datesOnly",
  (select coalesce(json_agg(to_jsonb(a) - 'roomCode' order by kata), '[]')
    from "Assignment" a where a."cohortId" = c.id) as assignments`;

/** Throws if the cohort does not exist. */
export async function readCourse(reading: Reading, cohortId: string): Promise<DatedCourse> {
  const [row] = await reading.$queryRaw<CourseRow[]>`
    select ${courseColumns} from "Cohort" c where id = ${cohortId}::uuid`;
  if (row === undefined) throw new Error(`There is no cohort ${cohortId}.`);
  return datedCourseOf(row);
}

const courses = new Map<string, DatedCourse>();
const coursesMax = 1000;

/** Equal courses get the same object, so that `remembered` knows the learners whose work is unchanged. */
export function datedCourseOf(row: CourseRow): DatedCourse {
  const course = courseOf(row);
  const key = JSON.stringify([course, row.timeZone]);
  const known = courses.get(key);
  if (known) return known;
  const zone = storedZone(row.timeZone);
  const dues = course.katas.flatMap(({ kata, due }) => (due ? [[kata, momentOf(due, zone, 'due')] as const] : []));
  const windows = course.katas.flatMap(({ kata, opens, due, exam }) =>
    exam && opens && due ? [windowOf({ kata, opens, closes: due, sitting: 1 }, zone)] : [],
  );
  const dated = { ...course, zone, duesMs: new Map(dues), windows };
  if (courses.size > coursesMax) courses.clear();
  courses.set(key, dated);
  return dated;
}
