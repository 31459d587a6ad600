/** A stand-in's class list: as Moodle 5.0 answers, and as Canvas's source does. */
import { type ClaimedCourse, courseRoles, expand, type LaunchSetting, lti } from './launch-claims.ts';

/** `link` is the request's `rlid`. Canvas takes the course's own id for one. */
export function listMembers(
  course: ClaimedCourse,
  link: string | null,
  setting: Omit<LaunchSetting, 'urls'>,
): object[] {
  const { dialect, parameters, isAnonymous } = setting;
  if (link !== null && (dialect !== 'canvas' || link !== course.id)) throw new Error('Invalid rlid parameter');
  // Only Brightspace goes on listing those who have left.
  const listed = dialect === 'brightspace' ? [...course.members, ...course.former] : [...course.members];
  return listed.map((user) => {
    const isMoodle = dialect === 'moodle';
    const name = isMoodle ? user.name.replaceAll('&', '&amp;').replaceAll("'", '&#039;') : user.name;
    return {
      status: course.members.has(user) ? 'Active' : 'Inactive',
      user_id: user.sub,
      // Moodle's roles are short, and its non-editing teacher is a learner here.
      roles: isMoodle ? [user.role === 'Instructor' ? 'Instructor' : 'Learner'] : courseRoles(user, dialect),
      ...(!isAnonymous && { name, email: user.email }),
      ...(link !== null && { message: [{ [lti('custom')]: expand(parameters, { user, course }, dialect) }] }),
    };
  });
}
