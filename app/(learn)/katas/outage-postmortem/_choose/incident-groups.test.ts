import { expect, test } from 'vitest';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { incidentGroups, type Arranged } from './incident-groups.ts';
import { incidentRow, ownRow, personalRow } from './incident-rows.ts';

const none = { kind: 'none' } as const;
const published = incidents.map((incident) => incidentRow(incident, '', none, null));
const own = ['ours', 'spare'].map((slug) => ownRow({ slug, withdrawn: false }, slug, none));
const titled = ({ groups }: Arranged) =>
  groups.map(({ title, note, rows }) => [title, rows.length, note !== undefined]);

test('a beginner gets one suggestion, also in a cohort that has changed nothing', () => {
  const alone = incidentGroups(published, [], []);
  expect(alone).toMatchObject({ suggested: { slug: 'github-2018-10-21' }, groups: [], others: published });
  expect(incidentGroups(published, [{ name: 'Autumn', ticked: [], own: [] }], [])).toEqual(alone);
});

test('started and personal incidents stay in view, and the suggestion moves on', () => {
  const rows = published.map((row) =>
    row.slug === 'github-2018-10-21' ? { ...row, far: { kind: 'accepted', id: '1' } as const } : row,
  );
  const arranged = incidentGroups(rows, [], [personalRow('mine', 'Mine', none)]);
  expect(arranged.suggested?.slug).toBe('aws-s3-2017-02-28');
  expect(titled(arranged)).toEqual([['Your incidents', 2, false]]);
  expect(arranged.others).toHaveLength(incidents.length - 1);
});

test('a cohort’s own incidents come first, with no note on points if all incidents earn them', () => {
  const arranged = incidentGroups(published, [{ name: 'Autumn', ticked: [], own }], []);
  expect(arranged.suggested?.slug).toBe('ours');
  expect(titled(arranged)).toEqual([['Set for Autumn', 2, false]]);
});

test('each cohort’s choice comes first, and the suggestion earns points in both', () => {
  const autumn = { name: 'Autumn', ticked: ['ours', 'etcd-2022-04'], own };
  const spring = { name: 'Spring', ticked: ['github-2018-10-21', 'etcd-2022-04'], own: [] };
  const arranged = incidentGroups(published, [autumn, spring], []);
  expect(arranged.suggested?.slug).toBe('etcd-2022-04');
  expect(titled(arranged)).toEqual([
    ['Set for Autumn', 2, true],
    ['Set for Spring', 2, true],
  ]);
  expect(arranged.others).toHaveLength(incidents.length - 2 + 1);
});
