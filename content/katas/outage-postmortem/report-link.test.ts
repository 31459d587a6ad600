import { expect, test } from 'vitest';
import { incidents } from './incidents/incidents.ts';
import { hasLink, linkedOf, resemblesLink } from './report-link.ts';

const report = { links: ['https://example.test/blog/the-outage?id=7&part=2'] };

test.each([
  'HTTP://WWW.Example.TEST./blog/the-outage/?id=7&part=2#:~:text=cause',
  `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(report.links[0]!)}&data=05`,
  `https://www.google.com/url?sa=t&q=${encodeURIComponent(report.links[0]!)}`,
  'https://example-test.translate.goog/blog/the-outage?id=7&part=2&_x_tr_sl=en&_x_tr_tl=de',
  'https://urldefense.com/v3/__https://example.test/blog/the-outage?id=7&part=2__;!!abc$',
  'https://urldefense.proofpoint.com/v2/url?u=https-3A__example.test_blog_the-2Doutage-3Fid-3D7-26part-3D2&d=x',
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
  ['/#/incident/1', '/#!/incident/1/', 'the same'],
  ['/history#2026-03-04', '/history#2026-07-19', 'alike'],
  ['/history', '/history#2026-07-19', 'alike'],
  ['/history/', '/history/?trackingId=AAAA-111', 'alike'],
  ['/outage', '/de-de/outage', 'alike'],
  ['/our-outage/', '/de-de/our-outage-de-de/', 'alike'],
  ['/outage-in-us', '/outage-in-eu', 'unlike'],
  ['/outage?id=7&hl=en', '/outage?id=7&hl=ja', 'alike'],
  ['/2020-01-02-our-long-night', '/news/our-long-night', 'alike'],
  ['/outage', '//filter.test/go?to=https%3A%2F%2Fexample.test%2Foutage', 'alike'],
  ['/outage', '//filter.test/1a/https%3A%2F%2Fexample.test%2Foutage', 'alike'],
  ['/?p=7', '/?p=8', 'unlike'],
  ['/#/incident/1', '/#/incident/2', 'unlike'],
  ['/our-long-night', '//other.test/our-long-night', 'unlike'],
])('%s and %s are %s', (one, other, likeness) => {
  const links = [one, other].map((path) => new URL(path, 'https://example.test').href);
  for (const [link, ...rest] of [links, links.toReversed()]) {
    expect(hasLink(link!)({ links: rest })).toBe(likeness === 'the same');
    expect(resemblesLink(link!)({ links: rest })).toBe(likeness !== 'unlike');
  }
});

test.each([
  ['github-2018-10-21', 'https://blog.github.com/2018-10-30-oct21-post-incident-analysis/'],
  ['gitlab-2017-01-31', 'https://about.gitlab.com/2017/02/10/postmortem-of-database-outage-of-january-31/'],
  ['aws-s3-2017-02-28', 'https://aws.amazon.com/message/41926/?nc1=h_ls#top'],
])('the catalogue finds %s at %s', (slug, link) => {
  expect(incidents.map(linkedOf).find(hasLink(link))?.slug).toBe(slug);
});

test('each link in the catalogue belongs to one incident', () => {
  const all = incidents.map(linkedOf);
  for (const incident of all) for (const link of incident.links) expect(all.filter(hasLink(link))).toEqual([incident]);
});
