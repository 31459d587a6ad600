/** The attempts on a learner's page that can get more time. Pure. */
import type { Clock } from '#app/(teach)/cohorts/_time/more-time.tsx';
import { isRecent } from '#contract/teaching/reopening.ts';
import type { LearnerSheet } from '#server/summaries/learner/sheet.ts';

/** Those that run come first. Another cohort's exam is not this one's to extend. */
export function clocksOn({ attempts, sittings, course, katas }: LearnerSheet, nowMs: number): Clock[] {
  const running = attempts.flatMap(({ id, kata, deadlineAt, endedAt, examKind }): Clock[] => {
    const title = sittings.find((one) => one.id === id)?.sittingOf ?? (examKind ? null : katas.titleOf(kata));
    return title !== null && deadlineAt !== null && endedAt === null ? [{ kind: 'running', attempt: id, title }] : [];
  });
  const ended = (course?.grades ?? []).flatMap(({ assignment: exam, title, adjusted }): Clock[] => {
    const latest = sittings.find(({ sittingOf }) => sittingOf === title);
    if (!latest?.endedAt || !isRecent(latest.endedAt.getTime(), nowMs)) return [];
    const leftMs = latest.end === 'expired' ? null : latest.deadlineAt!.getTime() - latest.endedAt.getTime();
    const hasPractised = attempts.some(({ kata, number }) => kata === latest.kata && number > latest.number);
    return [{ kind: 'ended', attempt: latest.id, title, exam, leftMs, isAdjusted: adjusted !== 'no', hasPractised }];
  });
  return [...running, ...ended];
}
