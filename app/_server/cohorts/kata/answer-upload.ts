/** Answers a page's upload of a kata. */
import { refused } from '#server/refusal.ts';
import { json, turnAwayAsJson } from '#server/requests/request/answers.ts';
import { isSameOrigin } from '#server/requests/request/same-origin.ts';
import { isActor, type Caller } from '#server/requests/session/caller.ts';
import { readUpload } from './packing/read-upload.ts';
import { uploadFrom } from './upload.ts';

/** The body is an `Uploaded`. Status 200 means that the files were examined, and its `kind` says with what result. */
export async function answerKataUpload(caller: Caller, cohortId: string, request: Request): Promise<Response> {
  if (!isSameOrigin(request)) return json(403, refused('Upload the kata on the course’s page.'));
  if (!isActor(caller)) return turnAwayAsJson(caller);
  const uploaded = await uploadFrom(caller, cohortId, () => readUpload(request));
  return json(uploaded.kind === 'refused' ? 403 : 200, uploaded);
}
