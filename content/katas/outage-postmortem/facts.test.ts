/**
 * Facts that are easy to get wrong from a retelling or a quick reading. Check the incident’s `sources` before changing
 * one.
 */
import { expect, test } from 'vitest';
import { findIncident } from './incidents/incidents.ts';
import { keyOf } from './keys/keys.ts';

const unwrapped = (text = ''): string => text.replaceAll(/\s+/g, ' ');
const summaryOf = (slug: string): string => unwrapped(findIncident(slug)?.summary);
const answersOf = (slug: string): string =>
  unwrapped(
    keyOf(slug)
      ?.questions.map(({ answer }) => answer)
      .join(' '),
  );
const rubricOf = (slug: string): string =>
  unwrapped(
    keyOf(slug)
      ?.questions.flatMap(({ lookFor }) => lookFor)
      .join(' '),
  );

test('the DynamoDB summary tells apart when the last period, the event and Redshift’s recovery ended', () => {
  const summary = summaryOf('aws-dynamodb-2025-10-19');
  expect(summary).toContain('periods ended at 2:09 PM on 20 October');
  expect(summary).toContain('end of the event at 2:20 PM');
  expect(summary).toMatch(/Redshift[^.]*4:05 AM on 21 October/);
});

test.each([
  ['aws-2021-12-07', 'gives 6:40 PM for EventBridge alone', /EventBridge[^.]*6:40 PM/],
  ['aws-s3-2017-02-28', 'says that other services recovered after S3', /1:54 PM.*took longer/],
  ['cloudflare-1111-2023-10-04', 'gives both of the report’s end times', /10:32.*11:00/],
  ['cloudflare-2023-11-02', 'gives both of the report’s start times', /11:44.*11:43/],
  ['cloudflare-2025-11-18', 'gives both of the report’s start times', /11:20.*11:28/],
  ['cloudflare-2025-11-18', 'mentions the attempts before 13:05', /other attempts[^.]*13:05/],
  ['cloudflare-leap-2017-01-01', 'counts only affected sites at 02:50', /02:50[^.]*affected sites/],
  ['github-2012-12-22', 'keeps the whole site down until 20:23', /whole site.*20:23 PST/],
  ['gitlab-2017-01-31', 'counts the 18 hours from 23:30', /23:30.*then down for about 18 hours/],
  ['gitlab-2017-01-31', 'says which changes were lost', /17:20 and 00:00/],
  ['google-cloud-2025-06-12', 'gives both of the page’s end times', /18:18.*13:49/],
  ['pagerduty-2013-04-13', 'says that events were still accepted', /8:35 to 8:53[^.]*still accepted events/],
  ['roblox-2021-10-28', 'lets players back in on the last day', /31 October players were let back/],
])('the summary of %s %s', (slug, _, fact) => {
  expect(summaryOf(slug)).toMatch(fact);
});

test.each([
  ['aws-s3-2017-02-28', 'the status page could still show a banner', /11:37 AM[^.]*banner/],
  ['cloudflare-2020-11-02', 'the authors came to call the fault an omission', /postscript[^.]*omission/],
  ['cloudflare-2023-10-30', 'a rollback came before the manual fix', /rollback at 19:54.*by hand/],
  ['firefox-addons-2019-05-04', 'the expiry date was known', /knew that the certificate would expire/],
  ['github-2012-12-22', 'fencing orders were lost', /orders were never delivered/],
  ['pagerduty-2013-04-13', 'a misconfiguration slowed the recovery', /misconfigured coordinator/],
  ['roblox-2021-10-28', 'a majority of nodes was slow', /slowed a majority/],
])('the key of %s says that %s', (slug, _, fact) => {
  expect(answersOf(slug)).toMatch(fact);
});

test('rubrics do not ask for late fencing orders at GitHub or a forgotten date at Mozilla', () => {
  expect(rubricOf('github-2012-12-22')).not.toMatch(/\blate\b/);
  expect(rubricOf('firefox-addons-2019-05-04')).not.toMatch(/nobody watched/i);
});

test.each([
  ['cloudflare-1111-2023-10-04', '1.1.1.1 lookup failures on October 4, 2023', '4 October 2023'],
  ['cloudflare-2023-11-02', 'Post mortem on the Cloudflare Control Plane and Analytics Outage', '4 November 2023'],
  ['etcd-2022-04', 'v3.5 data inconsistency postmortem', '20 April 2022'],
  ['google-cloud-2025-06-12', 'Multiple GCP products are experiencing Service issues', '13 June 2025'],
  ['pagerduty-2013-04-13', 'Outage post-mortem, April 13, 2013', '24 April 2013'],
])('%s has its publisher’s title and date', (slug, title, published) => {
  expect(findIncident(slug)).toMatchObject({ title, published });
});

test('the key quotes etcd word for word, without tidying its grammar', () => {
  expect(keyOf('etcd-2022-04')?.questions.flatMap(({ quote }) => quote?.text ?? [])).toEqual([
    'they depend on HashKV grpc method, which might fail causing the check to pass',
    'There is no mechanism or tool for verifying that state database matches WAL.',
  ]);
});
