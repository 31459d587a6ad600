/** Hands a kata to `kata start`: what its page shows before any hint, and only while it is open for practice. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { taskMarkdown } from '#content/kata-text/plain-markdown.ts';
import { shownPictures } from '#contract/folder/pictures.ts';
import { now } from '#domain/clock.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { readKataPicture, readPictureList } from '#domain/kata/read-pictures.ts';
import { mayOpenAttempt } from '#domain/work/access/kata-locks.ts';
import { listMemberships, ownCourses } from '#domain/work/access/own-courses.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { selectKataTexts } from '#server/work/attempt/kata-texts.ts';
import { maySubmit } from '#server/work/submission/policy.ts';
import { failure, type Handler } from './handler.ts';
import { requireNamedKata } from './named-kata.ts';

export const getKataTask: Handler<'getKataTask'> = async ({ actor }, asked) => {
  const kata = await requireNamedKata(actor, asked.slug);
  if (kata instanceof Response) return kata;
  const courses = ownCourses(await listMemberships(asViewer(actor)));
  for (const decision of [mayUseKata(kata), mayOpenAttempt(courses, kata, now().getTime())])
    if (decision.kind === 'denied') return failure('locked', decision.message);
  const { language = kata.languages[0] ?? 'typescript' } = asked;
  const offer = maySubmit(kata, language);
  if (offer.kind === 'denied') return failure('not-offered', offer.message);
  const texts = await selectKataTexts(actor, kata.slug);
  if (texts.kind === 'hidden') return failure('locked', texts.message);
  const { prompt, spelling } = texts.inWordsOf(language);
  return {
    slug: kata.slug,
    name: kata.own?.name ?? kata.slug,
    title: kata.title,
    task: taskMarkdown(prompt, spelling),
    contract: texts.contracts[language]!,
    starter: texts.starters[language]!,
    pictures: await readTaskPictures(kata),
  };
};

async function readTaskPictures(kata: Kata): Promise<Record<string, string>> {
  const pictures: [string, string][] = [];
  for (const [path, { hash, namedIn }] of shownPictures(await readPictureList(database(), kata))) {
    const picture = namedIn.includes('prompt.md') && (await readKataPicture(database(), kata, hash));
    if (picture) pictures.push([path, Buffer.from(picture.bytes).toString('base64')]);
  }
  return Object.fromEntries(pictures);
}
