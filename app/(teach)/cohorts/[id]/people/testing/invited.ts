import type { Person } from '#contract/roster/person.ts';

/** Someone on the roster who has not used their link. */
export const invited = (name: string, email = `${name.toLowerCase()}@uni.test`): Person => ({
  invitation: email,
  name,
  email,
  studentId: null,
  username: null,
  section: null,
  account: null,
  place: 'invited',
  listed: true,
  code: 'ABCD',
  sinceMs: 0,
});
