/** Reads one submission that a viewer may see. */
import { decodeText } from '#contract/text/codec.ts';
import { verdictSchema, type Verdict } from '#contract/verdict/verdict.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { withShownSteps } from '../access/verdicts.ts';
import type { SubmissionHead } from '../access/visibility.ts';

/** The verdict is null while there is none, or if it cannot be read. */
export async function readSourceAndVerdict(
  viewer: Viewer,
  { id, attempt }: Seen<SubmissionHead>,
): Promise<{ source: string; verdict: Verdict | null }> {
  const row = await viewer.database.submission.findUniqueOrThrow({
    where: { id },
    select: { source: true, verdict: true },
  });
  const verdict = verdictSchema.safeParse(row.verdict).data ?? null;
  return { source: decodeText(row.source), verdict: withShownSteps(verdict, attempt) };
}
