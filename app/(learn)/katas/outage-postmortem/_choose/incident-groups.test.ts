import { expect, test } from 'vitest';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { incidentGroups, type Offered } from './incident-groups.ts';
import { incidentRow, ownRow } from './incident-rows.ts';

const none = { kind: 'none' } as const;
const published = incidents.map((incident) => incidentRow(incident, '', none, null));
const own = ['ours', 'spare'].map((slug) => ownRow({ slug, withdrawn: false }, slug, none));
const outline = (...cohorts: Offered[]) =>
  incidentGroups(published, cohorts).map(({ title, note, rows }) => [title, rows.length, note !== undefined]);

test('a cohort that has changed nothing leaves the list as it is', () => {
  expect(outline({ name: 'Autumn', ticked: [], own: [] })).toEqual(outline());
  expect(outline().map(([title]) => title)).toEqual(['Start here', 'Well known', 'Lesser known']);
});

test('a cohort’s own incidents come first, with no note on points if all incidents earn them', () => {
  expect(outline({ name: 'Autumn', ticked: [], own })).toEqual([['Set for Autumn', 2, false], ...outline()]);
});

test('each cohort’s chosen incidents come first, and the others follow once', () => {
  const autumn = { name: 'Autumn', ticked: ['ours', 'github-2018-10-21'], own };
  const spring = { name: 'Spring', ticked: ['github-2018-10-21', 'etcd-2022-04'], own: [] };
  expect(outline(autumn, spring)).toEqual([
    ['Set for Autumn', 2, true],
    ['Set for Spring', 2, true],
    ['Other incidents', incidents.length - 2 + 1, false],
  ]);
});
