/** An account's roles in this installation, in a word or two. */

export interface Roles {
  operator: boolean;
  /** In the cohorts that they have not left. */
  memberships: readonly { role: 'learner' | 'instructor' }[];
}

/**
 * "Operator", "Operator, instructor", "Instructor, learner" and so on. An account with no other role is a learner, in a
 * cohort or not.
 */
export function roleWords({ operator, memberships }: Roles): string {
  const instructs = memberships.some(({ role }) => role === 'instructor');
  const learns = memberships.some(({ role }) => role === 'learner') || (!operator && !instructs);
  const words = [operator && 'operator', instructs && 'instructor', learns && 'learner'].filter(Boolean).join(', ');
  return words.charAt(0).toUpperCase() + words.slice(1);
}
