// @slow
/** The platform that the fifth release registered. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { readCourse } from '#domain/course/read-course.ts';
import { linksOf } from '#domain/platform/links.ts';
import { gradeScopes } from '#domain/platform/lti.ts';
import { readSiteKey } from '#domain/platform/site-key.ts';
import { shownIn } from '#domain/platform/testing/gradebook.ts';
import { StandIn } from '#domain/platform/testing/stand-in.ts';
import { createPrisma } from '#prisma/client.ts';
import { releasedDatabase } from '#prisma/testing/released-database.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { joinCohort } from '#server/cohorts/cohort/members.ts';
import { database } from '#server/database.ts';
import { click, post, site, whoIsIn } from '#server/entrances/lti/testing/journey.ts';
import { adjustAs } from '#server/summaries/adjustment/testing/adjusting.ts';
import { resendGradesByForm } from '#server/summaries/sent-grades/actions.ts';
import { someActor } from '#server/testing/database.ts';
import { timeFor } from './testing/some-class.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));

/** Upgrades the data, and moves the platform's addresses to a stand-in with the same registration, people and links. */
async function upgradedPlatform() {
  const url = await releasedDatabase('987528bb4');
  await applyMigrations(url, null);
  const client = createPrisma(url, 'site');
  const platform = await new StandIn().start();
  vi.stubGlobal('quorumDojoDatabase', client).stubEnv('PUBLIC_URL', site).stubEnv('NEXTAUTH_SECRET', 'a secret');
  onTestFinished(async () => {
    platform.stop();
    vi.unstubAllGlobals().unstubAllEnvs();
    await client.$disconnect();
  });
  const { origin } = platform;
  const endpoints = { authorisationUrl: `${origin}/auth`, tokenUrl: `${origin}/token`, keysUrl: `${origin}/keys` };
  await client.platform.updateMany({ data: { ...endpoints, origins: [origin], audience: endpoints.tokenUrl } });
  await client.$executeRaw`update "PlatformColumn" set url = replace(url, 'http://127.0.0.1:3269', ${origin})`;
  const {
    cohort,
    columns,
    platform: stored,
    id,
  } = await client.platformCourse.findFirstOrThrow({
    include: { cohort: true, platform: true, columns: { orderBy: { url: 'asc' } } },
  });
  Object.assign(platform, {
    issuer: stored.issuer,
    clientId: stored.clientId,
    grantsClassList: false,
    tool: { initiate_login_uri: site, redirect_uris: [`${site}/api/lti/launch`], scope: gradeScopes },
    toolKeys: async () => ({ keys: [(await readSiteKey(client)).published] }),
  });
  const course = platform.addCourse();
  const links = linksOf(await readCourse(client, cohort.id), cohort);
  for (const column of columns) {
    const { key, title, points } = links.find(({ assignment }) => assignment.id === column.assignment)!;
    const lineItem = { resourceId: key, scoreMaximum: points };
    platform.addLink(course, { type: 'ltiResourceLink', title, custom: { assignment: key }, lineItem });
  }
  const link = course.links[columns.findIndex(({ assignment }) => assignment === 'raft-election')]!;
  return { platform, id, cohort, course, link };
}

test('it signs people in and takes grades without a new registration, and its cohort keeps its join code', async () => {
  const { platform, id, cohort, course, link } = await upgradedPlatform();
  const { at, round } = timeFor(platform, new Date('2027-01-09T10:00Z'));
  const teacher = platform.addUser('Instructor');
  const user = platform.addUser('Learner');
  expect(await at(() => click(platform, { user, course, link }))).toBe('/katas/raft-election');
  const xia = (await at(whoIsIn))!;
  expect(xia.email).toBe('xia@example.org');
  expect(await at(() => click(platform, { user: teacher, course, link }))).toContain(`/cohorts/${cohort.id}/`);
  const instructor = (await at(whoIsIn))!;
  // Restoring the release's backup has paused the course.
  await at(() => post(resendGradesByForm, { course: id }));
  await at(() => adjustAs(instructor, cohort.id, [xia], { assignment: 'raft-election', points: '0.5' }));
  await round();
  expect(shownIn(link.column!, user.sub)).toBe(0.5);
  expect(await database().platformColumn.count()).toBe(9);
  expect(await joinCohort(await someActor(), cohort.joinCode)).toMatchObject({ kind: 'done' });
});
