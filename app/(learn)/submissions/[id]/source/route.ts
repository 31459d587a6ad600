import { fileNameIn } from '#contract/language/languages.ts';
import { howLong } from '#domain/work/access/hiding.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { readSubmission } from '#domain/work/submission/submission.ts';
import { asViewer } from '#server/readers.ts';
import { turnAway } from '#server/requests/request/answers.ts';
import { closedByExam, isActor } from '#server/requests/session/caller.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { missingFile } from '#ui/shell/missing-file.ts';

export const dynamic = 'force-dynamic';

const notFound = 'Submission not found.';

/** Downloads a submission's whole source. The headers make every browser treat it as plain text. */
export async function GET(_request: Request, { params }: { params: Promise<{ id: string }> }): Promise<Response> {
  const actor = await currentCaller('seated');
  if (actor !== null && !isActor(actor)) return turnAway(actor);
  if (actor === null) return missingFile(notFound);
  const viewer = asViewer(actor);
  const visibility = await visibilityOfSubmission(viewer, (await params).id);
  if (visibility.kind !== 'shown') {
    if (actor.seat) return turnAway(closedByExam);
    const isDue = visibility.kind === 'hidden' && visibility.by.kind === 'exam-due';
    return missingFile(isDue ? `Hidden ${howLong(visibility.by)}.` : notFound);
  }
  const { id, kata, language, source } = await readSubmission(viewer, visibility);
  return new Response(source, {
    headers: {
      'Content-Type': 'text/plain; charset=utf-8',
      'X-Content-Type-Options': 'nosniff',
      'Content-Disposition': `attachment; filename="${fileNameIn(language, `${kata}-${id.slice(-8)}`)}"`,
      'Content-Security-Policy': "default-src 'none'; sandbox",
      'Cache-Control': 'private, no-store',
    },
  });
}
