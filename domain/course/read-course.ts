/** Reads what a cohort measures its learners against. Checks no policy. */
import { courseOf, type Course, type StoredCourse } from '#content/course/course.ts';
import { Prisma } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';
import { storedZone } from '../cohort/time-zone.ts';
import { ownKataColumns } from '../kata/own-rows.ts';
import { datesOf } from './other-windows.ts';

export type CourseRow = StoredCourse & { timeZone: string };

/** The assigned own katas `k`. With an exam, all that have passed their check, because a resit may ask or have asked any. */
const mayBeAsked = Prisma.sql`k."cohortId" = c.id and exists (select from "Assignment"
  where "cohortId" = c.id and (kata = k.slug or "examMinutes" is not null and k.version is not null))`;

/** Of the cohort `c`. Learners' pages read them too, so they leave out the room codes. */
export const courseColumns = Prisma.sql`c."timeZone", c.languages, c.incidents, c."personalIncidents", c."datesOnly",
  (select coalesce(json_agg(to_jsonb(a) - 'roomCode' order by id), '[]')
    from "Assignment" a where a."cohortId" = c.id) as assignments,
  (select json_agg(own order by name) from (select ${ownKataColumns()} from "OwnKata" k
    where ${mayBeAsked}) as own) as "ownKatas"`;

/** Throws if the cohort does not exist. */
export async function readCourse(reading: Reading, cohortId: string): Promise<Course> {
  const [row] = await reading.$queryRaw<CourseRow[]>`
    select ${courseColumns} from "Cohort" c where id = ${cohortId}::uuid`;
  if (row === undefined) throw new Error(`There is no cohort ${cohortId}.`);
  return courseOfRow(row);
}

const courses = new Map<string, Course>();
const coursesMax = 1000;

/** Equal courses get the same object, so that `remembered` knows the learners whose work is unchanged. */
export function courseOfRow(row: CourseRow): Course {
  const key = JSON.stringify([
    row.timeZone,
    row.languages,
    row.incidents,
    row.personalIncidents,
    row.datesOnly,
    row.assignments,
    row.ownKatas,
  ]);
  const known = courses.get(key);
  if (known) return known;

  const zone = storedZone(row.timeZone);
  const course = courseOf(row, zone, (walls) => datesOf(walls, zone));
  if (courses.size > coursesMax) courses.clear();
  courses.set(key, course);
  return course;
}
