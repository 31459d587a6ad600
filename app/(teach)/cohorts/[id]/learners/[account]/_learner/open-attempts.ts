/** The attempts that are open now, as the page counts them down. Pure. */
import { findKata } from '#content/catalogue.ts';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { isAtWork } from '#domain/attempt/state.ts';
import type { SheetAttempt } from '#server/summaries/learner/sheet.ts';
import { incidentInSentence } from '#ui/prose/incident-name.ts';
import type { OpenAttempt } from './at-work-now.tsx';

/** `shares`: if false, instructors see the attempt and its time left, but not its number. */
export function openAttempts(
  attempts: readonly SheetAttempt[],
  shares: boolean,
  now: Date,
  titles?: IncidentTitles,
): OpenAttempt[] {
  return attempts.flatMap((attempt) => {
    const { id, kata, incident, mode, number, startedAt, deadlineAt, savedAt, granted } = attempt;
    if (!isAtWork(attempt, savedAt, now)) return [];
    return {
      attempt: id,
      title: incident === null ? (findKata(kata)?.title ?? kata) : incidentInSentence(incident, titles),
      mode,
      number: shares ? number : null,
      startedMs: startedAt.getTime(),
      deadlineMs: deadlineAt?.getTime() ?? null,
      savedMs: savedAt?.getTime() ?? null,
      granted: granted.map(({ minutes, by }) => ({ minutes, by })),
    };
  });
}
