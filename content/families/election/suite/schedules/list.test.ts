import { describe, expect, test } from 'vitest';
import etcdSuite from '#content/katas/election-on-etcd/suite/index.ts';
import { schedules as etcd } from '#content/katas/election-on-etcd/suite/schedules.ts';
import zooKeeperSuite from '#content/katas/election-on-zookeeper/suite/index.ts';
import { schedules as zooKeeper } from '#content/katas/election-on-zookeeper/suite/schedules.ts';
import { readKnownKills } from '#content/testing/known-kills.ts';
import { mutantsOf } from '#content/testing/mutants.ts';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import { asData, fromData } from './data.ts';
import { groupsOf, sharedGroups } from './list.ts';

describe.each([
  ['election-on-etcd', etcdSuite, etcd],
  ['election-on-zookeeper', zooKeeperSuite, zooKeeper],
])('%s', (slug, suite, service) => {
  const { calls, omitted, own } = service;
  const played = groupsOf(service).flatMap(({ schedules }) => schedules);

  test('an election plays every shared schedule, or says why not', () => {
    expect(suite.directed).toBe(played.length);
    for (const group of sharedGroups(calls)) {
      if (group.id in omitted) expect(omitted[group.id]).toMatch(/^(\S+ ){5,}\S+\.$/);
      else expect(groupsOf(service)).toContainEqual(group);
    }
  });

  test('an election keeps no schedule to itself that the other could play', () => {
    expect(own.filter(({ troubles }) => troubles.every(({ call }) => call === 'any'))).toEqual([]);
  });

  test('every directed schedule can be rebuilt from its data', () => {
    for (const schedule of played)
      expect(fromData(asData(schedule).map((entry, index) => new Entry(entry, index)))).toEqual(schedule);
  });

  test('every mutant’s known kill is a directed schedule, which every seed plays', async () => {
    const kills = readKnownKills(slug);
    for (const { file } of await mutantsOf(slug)) expect(kills[file], file).toBeLessThan(suite.directed);
  });
});
