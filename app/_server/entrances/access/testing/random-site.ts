/** Stores a seeded site whose people belong to its cohorts in random ways, and returns it as plain data. */
import { randomUUID } from 'node:crypto';
import { addOwnKata } from '#domain/kata/testing/own-kata.ts';
import { randomOf, type Random } from '#grader/sim/random.ts';
import type { Attempt, Membership } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor } from '#server/testing/database.ts';
import { failure, judged, minuteOf, pastAttempt } from '#server/testing/stored-work.ts';
import { cohortOf, writtenBy } from '#server/work/review/testing/classroom.ts';

export interface Cohort {
  id: string;
  archived: boolean;
  ownKata: string;
  /** The katas that its course sets. */
  katas: string[];
}

interface Work {
  attempt: Attempt;
  submissions: { id: string; at: Date }[];
}

export interface Site {
  cohorts: Cohort[];
  people: Actor[];
  memberships: Membership[];
  work: Work[];
  writings: { id: string; accountId: string; kata: string; at: Date }[];
}

/** A course sets the first two unless it says otherwise. */
const katas = ['logical-clocks', 'raft-election', 'payments-on-redis'];

/** Each person's attempts begin on the hours from here. */
const firstStart = { startedAt: new Date(Date.UTC(2020, 2, 1)) };

async function someCohort(random: Random): Promise<Cohort> {
  const id = await cohortOf();
  const archived = random.chance(0.3);
  await database().cohort.update({ where: { id }, data: { archivedAt: archived ? new Date() : null } });
  const ownKata = await addOwnKata(database(), id);
  const rows = [...katas, ownKata]
    .filter(() => random.chance(0.6))
    .map((kata) => ({ cohortId: id, kata, isSet: random.chance(0.6) }));
  await database().assignment.createMany({ data: rows });
  const isSet = (kata: string) => rows.find((row) => row.kata === kata)?.isSet ?? katas.slice(0, 2).includes(kata);
  return { id, archived, ownKata, katas: [...katas, ownKata].filter(isSet) };
}

function someMembership(random: Random, cohortId: string, accountId: string): Promise<Membership> {
  const role = random.chance(0.35) ? 'instructor' : 'learner';
  const joinedAt = minuteOf(firstStart, random.pick([-1, 5, 65]));
  const leftAt = random.chance(0.35) ? minuteOf(firstStart, random.pick([70, 125, 600])) : null;
  const sharesSince = random.chance(0.75) ? joinedAt : null;
  const consent = { sharesSince, gradesStaySince: random.chance(0.75) ? sharesSince : null };
  const assistant = role === 'instructor' && random.chance(0.3);
  return database().membership.create({ data: { cohortId, accountId, role, assistant, joinedAt, leftAt, ...consent } });
}

/** The last of a person's attempts may be open and from memory. Any of them may be a sitting. */
async function someWork(random: Random, person: Actor, cohorts: Cohort[], hour: number): Promise<Work> {
  const isOpen = hour === 3 && random.chance(0.4);
  const cohort = cohorts.length > 0 ? random.pick(cohorts) : null;
  const kata = cohort && !isOpen && random.chance(0.3) ? cohort.ownKata : random.pick(katas);
  const exam = cohort && { examCohortId: cohort.id, assignment: kata, sitting: hour + 1, sessionId: person.id };
  const attempt = await pastAttempt(person, {
    kata,
    contract: kata === cohort?.ownKata ? 1 : null,
    ...(isOpen && { mode: 'from_memory', endedAt: null, end: null }),
    ...(random.chance(0.3) && exam),
  });
  const draft = { revision: 1, tab: randomUUID(), language: 'typescript', source: Buffer.from('// A draft') };
  await database().draft.create({ data: { attemptId: attempt.id, ...draft, savedAt: attempt.startedAt } });
  const submissions = [];
  // Some arrive just as their learner joins or leaves.
  for (const minute of [5, 10])
    submissions.push({ id: await judged(attempt, minute, failure), at: minuteOf(attempt, minute) });
  return { attempt, submissions };
}

export async function randomSite(seed: number): Promise<Site> {
  const random = randomOf(seed);
  const site: Site = { cohorts: [], people: [], memberships: [], work: [], writings: [] };
  while (site.cohorts.length < 2) site.cohorts.push(await someCohort(random));
  while (site.people.length < 6) {
    const person = await someActor(random.chance(0.2));
    site.people.push(person);
    const cohorts = site.cohorts.filter(() => random.chance(0.8));
    for (const { id } of cohorts) site.memberships.push(await someMembership(random, id, person.id));
    for (let hour = 0; hour < 4; hour++) site.work.push(await someWork(random, person, cohorts, hour));
    for (const kata of katas.slice(0, 2)) {
      const at = minuteOf(firstStart, random.pick([0, 65, 70, 200]));
      site.writings.push({ id: await writtenBy(person, { kata, createdAt: at }), accountId: person.id, kata, at });
    }
  }
  return site;
}
