import { expect, test } from 'vitest';
import { incidents } from './incidents/incidents.ts';
import { hasLink, linkedOf } from './report-link.ts';

const report = { links: ['https://example.test/blog/the-outage?id=7&part=2'] };

test.each([
  'HTTP://WWW.Example.TEST./blog/the-outage/?id=7&part=2#timeline',
  'https://example.test:443/news/../blog//the%2doutage?part=2&id=7',
  'https://example.test/blog/the-outage?utm_source=mail&id=7&fbclid=x&part=2',
  'https://web.archive.org/web/20190101000000/http://www.example.test:80/blog/the-outage?id=7&part=2',
  'https://web.archive.org/web/2019id_/example.test/blog/the-outage?id=7&part=2',
  'https://web.archive.org/web/https:/example.test/blog/the-outage?id=7&part=2',
  'https://archive.ph/newest/https://web.archive.org/web/*/https://example.test/blog/the-outage?id=7&part=2',
])('%s is the same report', (link) => expect(hasLink(link)(report)).toBe(true));

test.each([
  'https://example.test/blog/the-outage?id=8&part=2',
  'https://example.test/blog/The-Outage?id=7&part=2',
  'https://example.test:8443/blog/the-outage?id=7&part=2',
  'https://status.example.test/blog/the-outage?id=7&part=2',
  'https://web.archive.org/web/2019/https://[.%zz/%',
])('%s is another', (link) => expect(hasLink(link)(report)).toBe(false));

test.each([
  ['/message/41926/', '/message/41926/?nc1=h_ls', true],
  ['/', '/?p=7', false],
  ['/#/incident/1', '/#/incident/2', false],
  ['/#/incident/1', '/#!/incident/1/', true],
])('%s and %s are one report: %s', (one, other, same) => {
  expect(hasLink(`https://example.test${one}`)({ links: [`https://example.test${other}`] })).toBe(same);
});

test('each link in the catalogue belongs to one incident', () => {
  const all = incidents.map(linkedOf);
  for (const incident of all) for (const link of incident.links) expect(all.filter(hasLink(link))).toEqual([incident]);
});
