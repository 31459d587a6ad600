/** What somebody is to this installation, in a word or two. */

export interface Roles {
  operator: boolean;
  /** In the cohorts that they have not left. */
  memberships: readonly { role: 'learner' | 'instructor' }[];
}

/** "Operator", "Operator, instructor", "Instructor, learner" … Whoever runs and teaches nothing learns, in a cohort or alone. */
export function roleWords({ operator, memberships }: Roles): string {
  const instructs = memberships.some(({ role }) => role === 'instructor');
  const learns = memberships.some(({ role }) => role === 'learner') || (!operator && !instructs);
  const words = [operator && 'operator', instructs && 'instructor', learns && 'learner'].filter(Boolean).join(', ');
  return words.charAt(0).toUpperCase() + words.slice(1);
}
