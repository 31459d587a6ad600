/** The operations about a token's owner. */
import { standingOf } from '#content/standing/standard.ts';
import { pageOf, unknownCursor } from '#contract/api/paging.ts';
import { now } from '#domain/clock.ts';
import { lockedUntil } from '#domain/work/access/kata-locks.ts';
import { readOwnWork } from '#domain/work/standing/learner-work.ts';
import { listOwnCourses } from '#server/cohorts/cohort/own-memberships.ts';
import { selectOwnKatas } from '#server/cohorts/extra-time/extra-time.ts';
import { asOffered } from '#server/people/account/offered-languages.ts';
import { asViewer } from '#server/readers.ts';
import { failure, type Handler, timeOf } from './handler.ts';
import { isUsable } from './named-kata.ts';

export const getMe: Handler<'getMe'> = async ({ actor, token }) => ({
  ...actor,
  token: { ...token, expiresAt: token.expiresAt.toISOString() },
});

/** Holds no prompt, so neither a lock nor an attempt from memory has anything to hide. */
export const listKatas: Handler<'listKatas'> = async ({ actor }, { cursor, limit }) => {
  const [all, courses] = await Promise.all([selectOwnKatas(actor), listOwnCourses(actor.id)]);
  const katas = all.filter(isUsable);
  const last = katas.findIndex(({ slug }) => slug === cursor);
  if (cursor !== undefined && last < 0) return failure('invalid', `Check “cursor” in the query. ${unknownCursor}.`);
  const rest = katas.slice(last + 1).map((kata) => ({
    ...kata,
    name: kata.own?.name,
    variantOf: kata.variantOf ?? null,
    sequelOf: kata.sequelOf ?? null,
    languages: [...asOffered(actor, kata).languages],
    lockedUntil: timeOf(lockedUntil(courses, kata.slug, now().getTime())?.atMs ?? null),
  }));
  return pageOf(rest, limit, ({ slug }) => slug);
};

export const getStanding: Handler<'getStanding'> = async ({ actor }) => {
  const { requirements, met } = standingOf((await readOwnWork(asViewer(actor))).work);
  return {
    complete: met === requirements.length,
    requirements: requirements.map(({ requirement: { number, title, katas }, ...progress }) => ({
      number,
      title,
      katas: [...katas],
      ...progress,
    })),
  };
};
