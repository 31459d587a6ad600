import { currentSession } from '../../../../../_server/account/session.ts';
import type { LeisureAddress } from '../../../../../_server/draft/address.ts';
import { answerLeisureDraft } from '../../../../../_server/draft/read-request.ts';
import { answerDraftSave } from '../../../../../_server/draft/save-request.ts';

export const dynamic = 'force-dynamic';

interface LeisureRoute {
  params: Promise<LeisureAddress>;
}

/** A route for the same reasons as the one for attempts' drafts. */
export async function PUT(request: Request, { params }: LeisureRoute): Promise<Response> {
  return answerDraftSave(await currentSession(), await params, request);
}

/** The newest revision with its text, for an editor that did not write it. */
export async function GET(_request: Request, { params }: LeisureRoute): Promise<Response> {
  return answerLeisureDraft(await currentSession(), await params);
}
