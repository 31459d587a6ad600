/** The operations behind `kata push`. */
import { errorBody, errorStatuses } from '#contract/api/errors.ts';
import { isArchived } from '#server/cohorts/kata/manage.ts';
import { pushedEntries } from '#server/cohorts/kata/packing/picked-entries.ts';
import { selectOptionalManagedKata } from '#server/cohorts/kata/select-managed.ts';
import { uploadFrom } from '#server/cohorts/kata/upload.ts';
import { missing, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { json } from '#server/requests/request/answers.ts';
import { publicUrl } from '#server/settings.ts';
import { failure, failureOfLimit, type Handler } from './handler.ts';

const urlOf = (cohortId: string, slug: string): string => `${publicUrl()}/cohorts/${cohortId}/katas/${slug}`;

export const pushKata: Handler<'pushKata'> = async ({ actor }, { id, ...folder }) => {
  // `uploadFrom` counts the try, but its refusal lacks the time that a program needs.
  const isUsedUp = await limits.kataUploads.isUsedUp(actor.id);
  const tooMany = isUsedUp ? await failureOfLimit(limits.kataUploads, actor.id, 'uploads') : null;
  if (tooMany !== null) return tooMany;
  const uploaded = await uploadFrom(actor, id, async () => pushedEntries(folder));
  if (uploaded.kind === 'refused') return failureOf(uploaded);
  if (uploaded.kind === 'problems') {
    const message = 'The folder has mistakes, so nothing was changed.';
    return json(errorStatuses['bad-folder'], errorBody('bad-folder', message, uploaded.problems));
  }
  const { slug, name } = uploaded;
  return { slug, name, url: urlOf(id, slug), check: uploaded.check ?? null };
};

function failureOf(refusal: Refused): Response {
  const { message } = refusal;
  if (message === missing.cohort) return failure('not-found', message);
  return failure(refusal === isArchived ? 'archived' : 'not-allowed', message);
}

export const getOwnKata: Handler<'getOwnKata'> = async ({ actor }, { id, slug }) => {
  const kata = await selectOptionalManagedKata(actor, id, slug);
  return kata === null ? failure('not-found', missing.kata) : { ...kata, url: urlOf(id, slug) };
};
