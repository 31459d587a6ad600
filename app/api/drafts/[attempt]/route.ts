import { currentSession } from '../../../_server/account/session.ts';
import { answerDraftSave } from '../../../_server/draft/save-request.ts';
import { answerDraftText } from '../../../_server/draft/read-request.ts';

export const dynamic = 'force-dynamic';

/**
 * A route rather than a server action, because actions run one at a time, break on deployment and cannot outlive their
 * page.
 */
export async function PUT(request: Request, { params }: { params: Promise<{ attempt: string }> }): Promise<Response> {
  return answerDraftSave(await currentSession(), await params, request);
}

/** The newest draft and the attempt's state, for an editor that opens; or one revision with its text. */
export async function GET(request: Request, { params }: { params: Promise<{ attempt: string }> }): Promise<Response> {
  return answerDraftText(await currentSession(), (await params).attempt, request);
}
