'use client';
/** A learner's submissions to this kata, newest first; each opens its verdict in this pane. */
import { z } from 'zod';
import { visibleText } from '#content/words/visible-text.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { resources } from '#contract/verdict/verdict.ts';
import { Link } from '#ui/controls/link.tsx';
import { signOf, Status } from '#ui/signs/status.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { LocalTime } from '#ui/time/local-time.tsx';
import { exhaustedHeadings } from '#ui/verdict/words.ts';

const resourceSchema = z.enum(resources);

interface SubmissionsListProps {
  submissions: readonly SubmissionRow[];
  shown: string | null;
  /** An exam closes the submissions' own pages. */
  inExam: boolean;
  onOpen(): void;
}

export function SubmissionsList({ submissions, shown, inExam, onOpen }: SubmissionsListProps) {
  if (submissions.length === 0)
    return (
      <p className="text-13 text-ink-2">
        No submissions yet. Submit as often as you like. Each verdict appears here{!inExam && ' with its code'}.
      </p>
    );
  return (
    <ol className="lines">
      {submissions.map(({ id, kata, language, createdAt, state, shown: outcome, headway, headline, summary }) => (
        <li key={id}>
          <div className="min-w-0 grow">
            <Link
              className="quiet flex items-baseline justify-between gap-3"
              href={`/katas/${kata}?submission=${id}`}
              aria-current={id === shown ? 'true' : undefined}
              scroll={false}
              onClick={onOpen}
            >
              <Outcome shown={outcome} headway={headway} state={state} headline={headline} />
              <span className="text-12 text-ink-3">
                <LocalTime ms={createdAt.getTime()} />
              </span>
            </Link>
            <p className="flex justify-between gap-3 text-12 text-ink-3">
              <span className="truncate">
                {summary ? (
                  <WithCode>{summary}</WithCode>
                ) : headline && outcome !== 'exhausted' ? (
                  visibleText(headline)
                ) : (
                  languageTraits[language].name
                )}
              </span>
              {!inExam && <Link href={`/submissions/${id}`}>view</Link>}
            </p>
          </div>
        </li>
      ))}
    </ol>
  );
}

/** Uses the verdict's own heading, which names the limit that was exceeded. */
function Outcome({
  shown: outcome,
  headway,
  state,
  headline,
}: Pick<SubmissionRow, 'shown' | 'headway' | 'state' | 'headline'>) {
  const { tone, glyph, word } = signOf(outcome ?? (state === 'running' ? 'running' : 'queued'), headway);
  const resource = resourceSchema.safeParse(outcome === 'exhausted' ? headline : null);
  return (
    <Status tone={tone} glyph={glyph} small>
      {resource.success ? exhaustedHeadings[resource.data] : word}
    </Status>
  );
}
