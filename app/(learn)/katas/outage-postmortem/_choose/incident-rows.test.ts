import { expect, test } from 'vitest';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { dayOf } from '#ui/prose/incident-name.ts';
import { incidentRow } from './incident-rows.ts';

const rows = incidents.map((incident) => incidentRow(incident, dayOf(incident), { kind: 'none' }, null));

test('notes and summaries are not listed', () => {
  expect(JSON.stringify(rows)).not.toMatch(/misprints|Raft/);
});

test('a reading time is given only for a report whose length is known', () => {
  expect(rows[0]!.readingMinutes).toBeNull();
  expect(incidentRow(incidents[0]!, '', { kind: 'none' }, 2300).readingMinutes).toBe(12);
});
