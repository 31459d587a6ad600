/** What we aim for, on two cores. Waits are p95. A missed target is reported, but fails nothing. */

/** With 150 calm learners in Python. */
export const lessonTargetsMs = { save: 100, page: 500, run: 5000, verdict: 20_000 };

/** With 300 learners in TypeScript. The last verdict counts from the deadline. */
export const examTargetsMs = { start: 2000, lastVerdict: 90_000 };

export const flushesPerSaveTarget = 0.5;
