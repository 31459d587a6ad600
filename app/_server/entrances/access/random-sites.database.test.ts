// @slow
/** Works out each person's role towards each piece of work from plain data, and holds the reads to the access table. */
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { addresses } from '#contract/access/addresses.ts';
import { roles, type Role } from '#contract/access/roles.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { visibilityOfAttempt, visibilityOfSubmission, visibilityOfWriting } from '#domain/work/access/visibility.ts';
import { readSharedWork } from '#domain/work/standing/learner-work.ts';
import { readTries } from '#domain/work/standing/tries.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { listExportedSubmissions } from '#domain/work/summary/exports.ts';
import type { Attempt, Membership } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionCookie, sessionSecret } from '#server/requests/session/session-cookie.ts';
import { sealToken } from '#server/requests/session/session-token.ts';
import { sessionFor, withServerDatabase } from '#server/testing/database.ts';
import { askRoute } from '../hot/testing/ask-route.ts';
import { randomSite, type Cohort, type Site } from './testing/random-site.ts';

withServerDatabase();
beforeAll(() => void vi.stubEnv('NEXTAUTH_SECRET', 'a secret'));

/** `at` is null for an attempt's own page. */
type Piece = Pick<Attempt, 'accountId' | 'kata'> & Partial<Attempt> & { at: Date | null };

const wasMember = ({ joinedAt, leftAt }: Membership, at: Date | null) =>
  leftAt === null || (at !== null && joinedAt <= at && at < leftAt);

describe.each(byDepth([1, 2, 3, 4], [...Array(60).keys()]))('on random site %i', (seed) => {
  let site: Site;
  beforeAll(async () => void (site = await randomSite(seed)), 60_000);

  const cohortOf = ({ cohortId }: Membership) => site.cohorts.find(({ id }) => id === cohortId)!;
  const placesOf = (id: string) => site.memberships.filter(({ accountId }) => accountId === id);
  const placeIn = (cohortId: string, { id }: Actor) =>
    placesOf(id).find((place) => place.cohortId === cohortId && place.leftAt === null);

  function isShared(place: Membership, piece: Piece): boolean {
    if (piece.examCohortId === place.cohortId) return true;
    if (place.role !== 'learner' || place.sharesSince === null) return false;
    const stays = place.gradesStaySince !== null && cohortOf(place).katas.includes(piece.kata);
    return place.leftAt === null || (stays && wasMember(place, piece.at));
  }

  /** One for each of the owner's open cohorts. To work on a private kata, only its cohort's staff are no strangers. */
  function rolesTowards(person: Actor, piece: Piece): Role[] {
    if (person.id === piece.accountId) return ['owner'];
    const author = site.cohorts.find(({ ownKata }) => ownKata === piece.kata);
    const there = author && placeIn(author.id, person);
    if (author && (there ? there.role !== 'instructor' : !person.operator)) return ['stranger'];
    return placesOf(piece.accountId)
      .filter((place) => !cohortOf(place).archived)
      .map((place) => {
        const own = placeIn(place.cohortId, person);
        if (own?.role === 'instructor' && isShared(place, piece)) return own.assistant ? 'assistant' : 'instructor';
        if (own?.role === 'instructor' && place.role === 'learner' && wasMember(place, piece.at)) return 'unagreed';
        return person.operator && isShared(place, piece) ? 'operator' : own ? 'classmate' : 'stranger';
      });
  }

  const openAttempt = ({ id }: Actor) =>
    site.work.find(({ attempt }) => attempt.accountId === id && !attempt.end)?.attempt;

  function isHidden(person: Actor, { id, kata }: Piece): boolean {
    const open = openAttempt(person);
    return open !== undefined && open.id !== id && (open.sitting !== null || open.kata === kata);
  }

  const tableAllows = (address: string, person: Actor, piece: Piece) =>
    rolesTowards(person, piece).some((role) => addresses[address]![roles.indexOf(role)] !== 'not-found');

  const maySee = (address: string, person: Actor, piece: Piece) =>
    tableAllows(address, person, piece) && !isHidden(person, piece);

  const submissions = () =>
    site.work.flatMap(({ attempt, submissions }) =>
      submissions.map(({ id, at }) => ({ id, piece: { ...attempt, at } })),
    );

  it('people see exactly the attempts and drafts that the table allows', async () => {
    for (const person of site.people) {
      const cookie = `${sessionCookie().name}=${await sealToken(sessionFor(person)!, sessionSecret())}`;
      for (const { attempt } of site.work) {
        const piece = { ...attempt, at: null };
        const { kind } = await visibilityOfAttempt(asViewer(person), attempt.id);
        expect(kind === 'shown').toBe(maySee('/attempts/[id]', person, piece));
        for (const address of ['/api/attempts/[id]', '/api/drafts/[attempt]']) {
          const { ok } = await askRoute(address.replace(/\[.*/, attempt.id), { headers: { cookie } });
          expect(ok, address).toBe(maySee(`GET ${address}`, person, piece));
        }
      }
    }
  });

  it('people open and list exactly the submissions that the table allows', async () => {
    for (const person of site.people) {
      const allowed = submissions().filter(({ piece }) => maySee('/submissions/[id]', person, piece));
      const opened = [];
      const listed = [];
      for (const { id } of submissions())
        if ((await visibilityOfSubmission(asViewer(person), id)).kind === 'shown') opened.push(id);
      for (const { id: owner } of site.people)
        listed.push(...(await listSubmissions(asViewer(person), { owner, limit: 99 })));
      expect(opened).toEqual(allowed.map(({ id }) => id));
      expect(listed.map(({ id }) => id).toSorted()).toEqual(opened.toSorted());
    }
  });

  it('people see exactly the texts that the table allows, and reviewers even during an attempt from memory', async () => {
    for (const person of site.people)
      for (const { id, ...piece } of site.writings) {
        const { kind } = await visibilityOfWriting(asViewer(person), id);
        const allows = person.id === piece.accountId || openAttempt(person)?.sitting ? maySee : tableAllows;
        expect(kind === 'shown').toBe(allows('/writings/[id]', person, piece));
      }
  });

  it('a cohort exports only the submissions that are shared with it', async () => {
    const everyone = site.people.map(({ id }) => id);
    for (const cohort of site.cohorts) {
      const shared = submissions().filter(({ piece }) => cohortSees(cohort, piece));
      const exported = await listExportedSubmissions(asCohort(cohort.id), everyone);
      expect(exported.map(({ id }) => id).toSorted()).toEqual(shared.map(({ id }) => id).toSorted());
    }
  });

  /** Whether a cohort sees the content of a piece of work. */
  const cohortSees = ({ id, ownKata }: Cohort, piece: Piece) =>
    placesOf(piece.accountId).some((place) => place.cohortId === id && isShared(place, piece)) &&
    (piece.contract === null || piece.kata === ownKata);

  it('a learner’s sheet lists the submissions that the cohort sees, but a sitting’s only with consent', async () => {
    for (const place of site.memberships.filter(({ role }) => role === 'learner')) {
      const cohort = cohortOf(place);
      const course = await readCourse(database(), cohort.id);
      for (const person of site.people) {
        const { work } = await readSharedWork(asViewer(person), asCohort(cohort.id), course, place.accountId);
        const listed = work.filter(({ kind }) => kind === 'submission').map(({ id }) => id);
        const isOwn = person.id === place.accountId;
        const manages = !cohort.archived && (person.operator || placeIn(cohort.id, person)?.role === 'instructor');
        const allowed = submissions().filter(
          ({ piece }) =>
            piece.accountId === place.accountId &&
            (isOwn || manages) &&
            cohortSees(cohort, { ...piece, examCohortId: null }) &&
            maySee('/submissions/[id]', person, piece),
        );
        expect(allowed.map(({ id }) => id)).toEqual(expect.arrayContaining(listed));
        // A sheet leaves out an own kata that the course has no row for.
        const onOurs = allowed.filter(({ piece }) => piece.contract === null);
        expect(listed).toEqual(expect.arrayContaining(onOurs.map(({ id }) => id)));
      }
    }
  });

  async function expectOnlySeenTries() {
    for (const cohort of site.cohorts)
      for (const [id, katas] of await readTries(await readVersions(asCohort(cohort.id)))) {
        const seen = submissions().filter(
          ({ piece }) => piece.accountId === id && cohortSees(cohort, { ...piece, at: null }),
        );
        const tried = katas.flatMap(({ kata, tries }) => tries.map(() => kata));
        expect(tried.toSorted()).toEqual(seen.map(({ piece }) => piece.kata).toSorted());
      }
  }

  it('a cohort gets the tries of exactly the attempts that it sees', expectOnlySeenTries);

  it('remembered tries follow a change of consent', async () => {
    await expectOnlySeenTries();
    for (const place of site.memberships) {
      const { cohortId, accountId } = place;
      const consent = { sharesSince: place.sharesSince ? null : place.joinedAt, gradesStaySince: null };
      await database().membership.updateMany({ where: { cohortId, accountId }, data: consent });
      Object.assign(place, consent);
    }
    await expectOnlySeenTries();
  });
});
