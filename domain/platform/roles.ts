/** Reads the roles that a platform gives a person, in a launch or on a class list. Pure. */

/** `tester`: Canvas's Student View. */
export type PlatformRole = 'tester' | 'learner' | 'assistant' | 'instructor';

/** The lowest of their roles in the course. Those at the institution do not count: a tutor may study here. */
export function lowestRole(roles: readonly string[]): PlatformRole | null {
  const own = roles.map((role) => role.replace(/^http:\/\/purl\.imsglobal\.org\/vocab\/lis\/v2\/membership[#/]/, ''));
  const has = (pattern: RegExp): boolean => own.some((role) => pattern.test(role));
  if (has(/#TestUser$/)) return 'tester';
  if (has(/^Learner\b/)) return 'learner';
  if (has(/^Instructor#(TeachingAssistant|Grader)/)) return 'assistant';
  return has(/^(Instructor|ContentDeveloper)\b/) ? 'instructor' : null;
}
