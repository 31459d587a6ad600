/** A launch's claims, in the shape that Moodle 5.0 sends. */
import { ims, type Item } from './demands.ts';
import type { Column, Dialect } from './gradebook.ts';

export interface User {
  sub: string;
  name: string;
  email: string;
  role: 'Learner' | 'Instructor';
}

type Link = Item & { column?: Column };

export interface ClaimedCourse {
  id: string;
  /** The id of the course that it copies. */
  history: string;
  links: Link[];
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

type Urls = { lineitems: string; lineitem?: string; back: string };

export function claimsOf({ user, course, link }: Click, dialect: Dialect, { back, ...endpoint }: Urls): object {
  const settings = {
    accept_types: ['ltiResourceLink'],
    accept_multiple: dialect !== 'canvas',
    deep_link_return_url: back,
    data: course.id,
  };
  return {
    sub: user.sub,
    // Canvas is anonymous by default.
    ...(dialect !== 'canvas' && { name: user.name, email: user.email }),
    [lti('version')]: '1.3.0',
    [lti('deployment_id')]: '1',
    [lti('lis')]: { person_sourcedid: '0012346', course_section_sourcedid: 'CS451-27S' },
    [lti('ext')]: { user_username: 'student', lms: 'moodle-2' },
    [lti('roles')]: [`http://purl.imsglobal.org/vocab/lis/v2/membership#${user.role}`],
    [lti('context')]: { id: course.id, label: 'DS', title: `Systems ${course.id}`, type: ['CourseSection'] },
    [lti('custom')]: {
      ...link?.custom,
      context_id_history: dialect === 'moodle' ? course.history : '$Context.id.history',
    },
    [lti('message_type')]: link ? 'LtiResourceLinkRequest' : 'LtiDeepLinkingRequest',
    [`${ims}/lti-ags/claim/endpoint`]: endpoint,
    ...(link
      ? { [lti('resource_link')]: { title: link.title, description: '', id: '1' } }
      : { [`${ims}/lti-dl/claim/deep_linking_settings`]: settings }),
  };
}
