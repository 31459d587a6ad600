/** The learner's open attempts: their time left and their last save. */
import { ServerTime, TimeLeft } from '#app/(teach)/cohorts/_activity/time-left.tsx';
import { isAtWork } from '#domain/attempt/state.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import type { LearnerSheet } from '#server/summaries/learner/sheet.ts';
import { grantedText, modeNames, ordinalWord } from '#ui/attempt/mode-words.ts';
import { incidentInSentence } from '#ui/prose/incident-name.ts';
import { Held } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';
import { KeepChecking } from './keep-checking.tsx';

/** If the learner does not share their work, instructors see the attempt and its time left, but not its number. */
export function AtWorkNow({ place, sheet, now }: { place: LearnerPlace; sheet: LearnerSheet; now: Date }) {
  const open = sheet.attempts.filter((attempt) => isAtWork(attempt, attempt.savedAt, now));
  if (open.length === 0) return null;
  return (
    <section aria-label="Working now" className="grid gap-2 print:hidden">
      <KeepChecking />
      {open.map(({ id, kata, incident, mode, number, startedAt, deadlineAt, savedAt, granted }) => (
        <div key={id} className="at-work-now" data-attempt={id}>
          <p className="min-w-0 grow wrap-anywhere">
            <b>
              Working on {incident === null ? sheet.katas.titleOf(kata) : incidentInSentence(incident, sheet.titles)}
            </b>{' '}
            <span className="text-ink-2">
              {modeNames[mode].toLowerCase()}
              {place.shares && (
                <>
                  , {ordinalWord(number)} attempt, started <Moment ms={startedAt.getTime()} />
                </>
              )}
            </span>
          </p>
          {savedAt !== null && (
            <span className="text-13">
              <Held small>
                Saved <Moment ms={savedAt.getTime()} />
              </Held>
            </span>
          )}
          {place.shares && savedAt === null && <span className="text-13 text-ink-3">nothing saved yet</span>}
          {granted.length > 0 && <span className="tag tag-ai">{grantedText(granted)}</span>}
          {deadlineAt === null ? (
            <span className="text-13 text-ink-3">untimed</span>
          ) : (
            <ServerTime serverMs={now.getTime()}>
              <TimeLeft deadlineMs={deadlineAt.getTime()} saysLeft />
            </ServerTime>
          )}
        </div>
      ))}
    </section>
  );
}
