/** A launch's claims: as Moodle 5.0 sends them, and as Canvas's source builds them. */
import { ims, type Item } from './demands.ts';
import type { Column, Dialect } from './gradebook.ts';

export interface User {
  sub: string;
  name: string;
  email: string;
  /** `Assistant` is Moodle's non-editing teacher. `Tester` is Canvas's Student View. */
  role: 'Learner' | 'Instructor' | 'Assistant' | 'Designer' | 'Tester' | 'Administrator';
  sections?: string[];
}

type Link = Item & { column?: Column };

export interface ClaimedCourse {
  id: string;
  /** The id of the course that it copies. */
  history: string;
  links: Link[];
  /** A click enrols its user. */
  members: Set<User>;
  /** Those who have been unenrolled. */
  former: Set<User>;
  /** From then on, Canvas refuses every request for its grades. */
  endsAt?: Date;
}

/** Without a link, it asks for new ones. `claims` and `header` replace parts of the token. */
export interface Click {
  user: User;
  course: ClaimedCourse;
  link?: Link;
  claims?: Record<string, unknown>;
  header?: { alg?: string; kid?: string };
}

export const lti = (name: string): string => `${ims}/lti/claim/${name}`;

const vocabulary = 'http://purl.imsglobal.org/vocab';

const canvasRoles: Record<User['role'], string[]> = {
  Learner: ['lis/v2/membership#Learner'],
  Instructor: ['lis/v2/membership#Instructor'],
  Assistant: ['lis/v2/membership#Instructor', 'lis/v2/membership/Instructor#TeachingAssistant'],
  Designer: ['lis/v2/membership#ContentDeveloper'],
  Tester: ['lis/v2/membership#Learner', 'lti/system/person#TestUser'],
  Administrator: [],
};

/** The user's roles in the course. */
export function courseRoles({ role }: User, dialect: Dialect): string[] {
  const others = [`lis/v2/membership#${role === 'Learner' ? role : 'Instructor'}`];
  return (dialect === 'canvas' ? canvasRoles[role] : others).map((one) => `${vocabulary}/${one}`);
}

/** A student who tutors elsewhere is an instructor at the institution, and Canvas says so in every course. */
const institutionRoles = ({ role }: User): string[] =>
  ['system/person#User', `institution/person#${role === 'Administrator' ? role : 'Instructor'}`].map(
    (one) => `${vocabulary}/lis/v2/${one}`,
  );

/** The tool's custom parameters. A variable that the platform does not know stays as it is. */
export function expand(parameters: Record<string, string>, { user, course }: Click, dialect: Dialect): object {
  const canvas = {
    '$com.instructure.User.sectionNames': JSON.stringify(user.sections ?? ['Everybody']),
    '$Canvas.course.endAt': course.endsAt?.toISOString(),
  };
  const values: Record<string, string | undefined> = {
    ...(dialect !== 'brightspace' && { '$Context.id.history': course.history }),
    ...(dialect === 'canvas' && canvas),
  };
  return Object.fromEntries(Object.entries(parameters).map(([name, value]) => [name, values[value] ?? value]));
}

export interface LaunchSetting {
  dialect: Dialect;
  parameters: Record<string, string>;
  /** Whether it withholds names and addresses. */
  isAnonymous: boolean;
  urls: { lineitems: string; lineitem?: string; members?: string; back: string };
}

export function claimsOf(click: Click, { dialect, parameters, isAnonymous, urls }: LaunchSetting): object {
  const { user, course, link } = click;
  const { back, members, ...endpoint } = urls;
  const settings = {
    accept_types: ['ltiResourceLink'],
    accept_multiple: dialect !== 'canvas',
    deep_link_return_url: back,
    data: course.id,
  };
  const service = { context_memberships_url: members, service_versions: ['2.0'] };
  return {
    sub: user.sub,
    ...(!isAnonymous && { name: user.name, email: user.email }),
    [lti('version')]: '1.3.0',
    [lti('deployment_id')]: '1',
    [lti('lis')]: { person_sourcedid: '0012346', course_section_sourcedid: 'CS451-27S' },
    [lti('ext')]: { user_username: 'student', lms: 'moodle-2' },
    [lti('roles')]: [...courseRoles(user, dialect), ...(dialect === 'canvas' ? institutionRoles(user) : [])],
    [lti('context')]: { id: course.id, label: 'DS', title: `Systems ${course.id}`, type: ['CourseSection'] },
    [lti('custom')]: { ...link?.custom, ...expand(parameters, click, dialect) },
    [lti('message_type')]: link ? 'LtiResourceLinkRequest' : 'LtiDeepLinkingRequest',
    [`${ims}/lti-ags/claim/endpoint`]: endpoint,
    // Moodle names its class list only once the course has a link.
    ...(members &&
      (dialect !== 'moodle' || course.links.length > 0) && { [`${ims}/lti-nrps/claim/namesroleservice`]: service }),
    ...(link
      ? { [lti('resource_link')]: { title: link.title, description: '', id: '1' } }
      : { [`${ims}/lti-dl/claim/deep_linking_settings`]: settings }),
  };
}
