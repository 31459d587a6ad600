import { expect, it } from 'vitest';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { doubtsAbout } from './doubts.ts';
import type { Report } from '#contract/text/saved-report.ts';
import { filler, github, page, read, reportOf } from './testing/reports.ts';

const doubts = (report: Report, stored: Report | null = null, incident = github): string[] =>
  doubtsAbout(report, incident, stored).map(({ kind, weight }) => `${weight} ${kind}`);

it('has a slight doubt under 300 words', () => {
  expect(doubts(reportOf(299))).toEqual(['slight short']);
  expect(doubts(reportOf(300))).toEqual([]);
});

it('has a serious doubt if a text would replace one twice as long', () => {
  expect(doubts(reportOf(500), reportOf(1000))).toEqual(['serious much-shorter']);
  expect(doubts(reportOf(501), reportOf(1000))).toEqual([]);
});

it.each([
  ['a long menu', '<a href="/">Our products</a> '.repeat(200)],
  ['a dialog', `<div role="dialog">${filler}</div>`],
  ['a banner', `<div id="CookieBar">${filler}</div>`],
  ['an unmarked notice', `<p>This site uses cookies. ${filler}</p>`],
])('notices a page with only %s, but accepts a report beside it', async (_, frame) => {
  expect(doubts(await read(page(frame)))).toEqual(['serious frame-only']);
  expect(doubts(await read(page(`${frame}<p>${filler} ${filler}</p>`)))).toEqual([]);
});

it('notices whenever two incidents’ files are swapped', () => {
  for (const saved of incidents)
    for (const chosen of incidents)
      expect(doubts(reportOf(300, `${saved.title} | Blog`), null, chosen)).toEqual(
        saved === chosen ? [] : ['serious other-incident'],
      );
});

it('notices if another page would replace the one with the right title', () => {
  expect(doubts(reportOf(900, 'Sign in'), reportOf(1000, github.title))).toEqual(['slight title-lost']);
});

it.each(['itâ€™s', 'it\uFFFDs', 'itÕs', 'MŸnchen'])('notices garbled text such as %s', (word) => {
  const report = { ...reportOf(300), text: `${word} down, ${word} up` };
  expect(doubts(report)).toEqual(['slight garbled']);
  expect(doubts({ ...report, text: word }, reportOf(300))).toEqual(['slight garbled']);
  expect(doubts(report, reportOf(300))).toEqual(['serious garbled']);
});
