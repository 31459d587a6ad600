/** CPU time per person and minute. Beyond it, their jobs go last in their group. No job is refused. */
export const budgetMs = 20_000;
