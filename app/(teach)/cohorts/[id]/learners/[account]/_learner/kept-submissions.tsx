/** A former learner's submissions. Their attempts may have gone on since, so this shows no timelines. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import type { SubmissionItem } from '#content/standing/work.ts';
import { partOnly } from '#content/words/verdict-titles.ts';
import { inTime } from '#domain/attempt/state.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { modeNames } from '#ui/attempt/mode-words.ts';
import { Link } from '#ui/controls/link.tsx';
import { spanText } from '#ui/history/time-words.ts';
import { OutcomeStatus } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';

interface KeptSubmissionsProps {
  submissions: readonly SubmissionItem[];
  katas: KnownKatas;
  own: boolean;
}

export function KeptSubmissions({ submissions, katas, own }: KeptSubmissionsProps) {
  const they = own ? 'you' : 'they';
  return (
    <Panel id="submissions" title="Submissions">
      <p className="max-w-[68ch] py-2 text-13 text-ink-2">
        The cohort keeps only what {they} submitted for its course as a member. The points may also rest on work from
        before {they} joined.
      </p>
      {submissions.length === 0 && <p className="text-13 text-ink-3">No code was submitted in that time.</p>}
      <ul className="lines">
        {submissions.map((submission) => (
          <Line key={submission.id} submission={submission} title={katas.titleOf(submission.kata)} />
        ))}
      </ul>
    </Panel>
  );
}

function Line({ submission, title }: { submission: SubmissionItem; title: string }) {
  const { id, attempt, at, usedMs, outcome, unfinished, headway, part } = submission;
  return (
    <li>
      <span className="min-w-0 grow wrap-anywhere">
        <Link href={`/submissions/${id}`}>{title}</Link> {part !== null && partOnly(part)}
        <span className="block text-12 text-ink-2">
          {attempt.standardDeadlineAt ? 'Exam' : modeNames[attempt.mode]}, attempt {attempt.number}, after{' '}
          {spanText(usedMs)}
          {!inTime(attempt, at) && ', in overtime'}
        </span>
      </span>
      <span className="flex-none text-right">
        <OutcomeStatus outcome={unfinished ?? outcome} headway={headway} small />
        <span className="block text-12 text-ink-3">
          <Moment ms={at.getTime()} />
        </span>
      </span>
    </li>
  );
}
