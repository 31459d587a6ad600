import { expect, test } from 'vitest';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { dayOf } from '#ui/prose/incident-name.ts';
import { incidentRow, matches, type Filter } from './incident-rows.ts';

const rows = incidents.map((incident) =>
  incidentRow(incident, dayOf(incident), { kind: incident.slug === 'github-2018-10-21' ? 'open' : 'none' }, null),
);
const found = (typed: string, shown: Filter['shown'] = 'all') =>
  rows.filter((row) => matches(row, { typed, shown })).map(({ slug }) => slug);

test('incidents are found by publisher, date and title, in any order and case', () => {
  expect(found('')).toHaveLength(incidents.length);
  expect(found(' 2017 AWS ')).toEqual(['aws-s3-2017-02-28']);
  expect(found('Cloudflare, leap')).toEqual(['cloudflare-leap-2017-01-01']);
  expect(found('.*')).toEqual([]);
});

test('a learner can list the incidents they have started, or the others', () => {
  expect(found('github', 'begun')).toEqual(['github-2018-10-21']);
  expect(found('github', 'new')).toEqual(['github-2012-12-22']);
});

test('notes and summaries are neither listed nor searched', () => {
  expect(JSON.stringify(rows)).not.toMatch(/misprints|Raft/);
});

test('a reading time is given only for a report whose length is known', () => {
  expect(rows[0]!.readingMinutes).toBeNull();
  expect(incidentRow(incidents[0]!, '', { kind: 'none' }, 2300).readingMinutes).toBe(12);
});
