import { expect, it } from 'vitest';
import { planFormSchema } from './plan-form.ts';

const cohort = '0199a000-0000-7000-8000-000000000000';
const seen = JSON.stringify({ zone: 'UTC', katas: {} });
const read = (fields: Record<string, string>) =>
  planFormSchema.safeParse({ cohort, seen, zone: 'New York', ...fields });

it('the course form reads days and times as they were typed, with the usual time if none is given', () => {
  const { data } = read({
    'due-day:raft-election': '2027-02-12',
    'due-time:raft-election': '',
    'opens-time:raft-election': '08:00',
  });
  expect(data?.mine.zone).toBe('America/New_York');
  expect(data?.mine.katas['raft-election']).toMatchObject({ opens: null, due: '2027-02-12T23:59' });
});

it('the course form reads ticks and points, and a tick outweighs a new date', () => {
  const { data } = read({
    'set:election-on-etcd': 'off',
    'due-day:election-on-etcd': '2027-02-12',
    'points:raft-election': ' 25 ',
    'locked:raft-election': 'on',
    'language:typescript': 'off',
    'language:python': 'on',
  });
  expect(data?.mine).toMatchObject({
    languages: ['python'],
    katas: { 'election-on-etcd': { isSet: false }, 'raft-election': { points: 25, locked: true } },
  });
});

it.each([
  [{ 'due-day:raft-election': '2027-02-30' }, 'due-day:raft-election'],
  [{ 'due-day:raft-election': '0027-02-12' }, 'due-day:raft-election'],
  [{ 'opens-day:raft-election': '2027-02-12', 'opens-time:raft-election': '25:00' }, 'opens-day:raft-election'],
  [{ zone: 'Atlantis' }, 'zone'],
  [{ seen: 'nothing' }, 'cohort'],
] as [Record<string, string>, string][])('the course form refuses %j, and names the field', (fields, field) => {
  expect(read(fields).error?.issues.map(({ path }) => path[0])).toEqual([field]);
});
