import { expect, it } from 'vitest';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import type { Report } from '#contract/text/saved-report.ts';
import { doubtsAbout } from './doubts.ts';
import { filler, github, page, read, reportOf } from './testing/reports.ts';

const doubts = (report: Report, stored: Report | null = null, incident = github): string[] =>
  doubtsAbout(report, incident, stored).map(({ kind, weight }) => `${weight} ${kind}`);

it('a report under 300 words gets a mild warning', () => {
  expect(doubts(reportOf(299))).toEqual(['slight short']);
  expect(doubts(reportOf(300))).toEqual([]);
});

it('a text that would replace one twice as long gets a serious warning', () => {
  expect(doubts(reportOf(500), reportOf(1000))).toEqual(['serious much-shorter']);
  expect(doubts(reportOf(501), reportOf(1000))).toEqual([]);
});

it.each([
  ['a long menu', '<a href="/">Our products</a> '.repeat(200)],
  ['a dialog', `<div role="dialog">${filler}</div>`],
  ['a banner', `<div id="CookieBar">${filler}</div>`],
  ['an unmarked notice', `<p>This site uses cookies. ${filler}</p>`],
])('a page with only %s gets a warning, unless it also holds a report', async (_, frame) => {
  expect(doubts(await read(page(frame)))).toEqual(['serious frame-only']);
  expect(doubts(await read(page(`${frame}<p>${filler} ${filler}</p>`)))).toEqual([]);
});

it('the import notices when two incidents’ files are swapped', () => {
  for (const saved of incidents)
    for (const chosen of incidents)
      expect(doubts(reportOf(300, `${saved.title} | Blog`), null, chosen)).toEqual(
        saved === chosen ? [] : ['serious other-incident'],
      );
});

it('the import warns before another page replaces the one with the right title', () => {
  expect(doubts(reportOf(900, 'Sign in'), reportOf(1000, github.title))).toEqual(['slight title-lost']);
});

it.each(['itâ€™s', 'it\uFFFDs', 'itÕs', 'MŸnchen'])('the import notices garbled text such as %s', (word) => {
  const report = { ...reportOf(300), text: `${word} down, ${word} up` };
  expect(doubts(report)).toEqual(['slight garbled']);
  expect(doubts({ ...report, text: word }, reportOf(300))).toEqual(['slight garbled']);
  expect(doubts(report, reportOf(300))).toEqual(['serious garbled']);
});
