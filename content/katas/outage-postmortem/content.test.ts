import { describe, expect, test } from 'vitest';
import { countSentences, countWords } from '#content/prose/prose.ts';
import { testContentOf } from '#content/testing/content-contract.ts';
import { analysisRubric } from './analysis-key.ts';
import { choices } from './choices.ts';
import { judgeClaim } from './claims.ts';
import { leastWordsPerAnswer } from './findings.ts';
import type { Incident } from './incident.ts';
import { findIncident, incidents } from './incidents/incidents.ts';
import { keyOf, keys } from './keys/keys.ts';
import { questions } from './questions.ts';
import { revealing } from './testing/revealing.ts';

await testContentOf('outage-postmortem');

const keyFor = (slug: string) => {
  const key = keyOf(slug);
  if (!key) throw new Error(`${slug} has no key`);
  return key;
};

test('every incident and every key is listed once, in the same order', () => {
  const slugs = incidents.map(({ slug }) => slug);
  expect(new Set(slugs).size).toBe(slugs.length);
  expect(keys.map(({ incident }) => incident)).toEqual(slugs);
});

test('an unknown slug has neither an incident nor a key', () => {
  for (const slug of ['', 'github', '../keys/keys', 'constructor', '__proto__']) {
    expect(findIncident(slug)).toBeUndefined();
    expect(keyOf(slug)).toBeUndefined();
  }
});

test('the incidents include the course module’s own outages', () => {
  for (const slug of [
    'github-2018-10-21',
    'cloudflare-2023-10-30',
    'cloudflare-2023-11-02',
    'aws-2021-12-07',
    'gitlab-2017-01-31',
    'stripe-2019-07-10',
    'aws-s3-2017-02-28',
  ])
    expect(findIncident(slug)?.slug).toBe(slug);
});

test('an incident with a misleading informal name has a note that explains it', () => {
  const labels = (slug: string) => (findIncident(slug)?.labels ?? []).join(' ');
  expect(labels('aws-2021-12-07')).toContain('another year');
  for (const slug of ['cloudflare-2023-10-30', 'cloudflare-2023-11-02'])
    expect(labels(slug)).toContain('two incidents');
  expect(labels('stripe-2019-07-10')).toMatch(/etcd.*mentions neither/);
});

describe.each(incidents)('$slug', (incident: Incident) => {
  const { slug, summary, sources, url } = incident;
  const key = keyFor(slug);
  const publishers = sources.filter(({ copy }) => copy !== 'retelling');
  const retold = sources.some(({ copy }) => copy === 'retelling');

  test('the incident’s slug ends in the day on which it began', () => {
    // A wrong date would send readers to another outage.
    const day = /\d{4}(-\d\d)*$/.exec(slug)?.[0];
    expect(slug === 'etcd-2022-04' || incident.began === day).toBe(true);
  });

  test('the incident has a summary of 60 to 160 words', () => {
    expect(countWords(summary)).toBeGreaterThanOrEqual(60);
    expect(countWords(summary)).toBeLessThanOrEqual(160);
    expect(countSentences(summary)).toBeGreaterThanOrEqual(4);
  });

  test.each(questions)('the incident does not give away the answer on $id', ({ id }) => {
    const named = slug.startsWith('etcd') ? summary.replaceAll('etcd', '') : summary;
    expect(named.match(revealing[id]) ?? []).toEqual([]);
  });

  test('the incident lists its sources, the publisher’s page first', () => {
    expect(sources[0]?.url).toBe(url);
    // If we read only the start of a report, the rest comes from a retelling, and the key must say so.
    if (publishers.every(({ read }) => read === 'opening')) expect(retold).toBe(true);
    if (retold) expect(JSON.stringify(key)).toMatch(/reportedly/i);
  });

  test('the key quotes only the publisher, at a permitted length', () => {
    const quotes = key.questions.flatMap(({ quote }) => quote ?? []);
    expect(quotes.length > 0).toBe(publishers.length > 0);
    const tags = new Set(publishers.map(({ copy }) => (copy === 'publisher' ? 'P' : 'A')));
    for (const { text, tag } of quotes) {
      expect([...tags]).toContain(tag);
      expect(countWords(text)).toBeGreaterThanOrEqual(3);
      expect(countWords(text)).toBeLessThanOrEqual(30);
      expect(text).not.toContain('…');
    }
  });

  test('the answer key has short rubric lines and reasoned answers', () => {
    const lines = key.questions.flatMap(({ lookFor }) => lookFor);
    expect(new Set(lines).size).toBeGreaterThan(6);
    for (const line of lines) {
      expect(line).toMatch(/^\S.*\.$/);
      expect(countWords(line)).toBeLessThanOrEqual(30);
    }
    for (const { answer } of key.questions) {
      expect(answer).toMatch(/^\S[\s\S]*\.$/);
      // A “no” needs a reason, even in our own key.
      expect(countWords(answer)).toBeGreaterThanOrEqual(leastWordsPerAnswer);
    }
  });

  test('the key gives each choice one verdict at most, and explains a tempting one per question', () => {
    for (const [index, { id, picks }] of questions.entries()) {
      const { right, defensible, tempting } = key.questions[index]!;
      const judged = [...right, ...Object.keys(defensible), ...Object.keys(tempting)];
      expect(
        choices[id]
          .map((choice) => choice.id)
          .filter((one) => judged.includes(one))
          .toSorted(),
      ).toEqual(judged.toSorted());
      expect(right.length, id).toBeGreaterThanOrEqual(picks);
      expect(tempting, id).not.toEqual({});
    }
  });

  test('every wrong choice gets its own reason, or else the reason for the right choices', () => {
    for (const [index, question] of questions.entries()) {
      const { right, defensible, tempting, whyRight } = key.questions[index]!;
      const questionKey = analysisRubric(slug)!.keys![index]!;
      for (const { id } of choices[question.id]) {
        if (right.includes(id) || id in defensible) continue;
        const result = judgeClaim(question, [id], questionKey)!;
        const reasons = [result.chosen[0]!.why, result.whyRight].filter((reason) => reason !== '');
        expect(reasons, id).toEqual([tempting[id] ?? whyRight]);
      }
    }
  });

  test('the reason for the right choices is one or two sentences, and not the model answer', () => {
    for (const { whyRight, answer } of key.questions) {
      expect(whyRight).toMatch(/^\S.*\.$/);
      expect(countSentences(whyRight), whyRight).toBeLessThanOrEqual(2);
      expect(countWords(whyRight), whyRight).toBeLessThanOrEqual(40);
      expect(whyRight).not.toBe(answer.replaceAll('\n', ' '));
    }
  });
});

test('no two choices share an id or a name', () => {
  const all = Object.values(choices).flat();
  for (const field of ['id', 'name'] as const) expect(new Set(all.map((one) => one[field])).size).toBe(all.length);
});

test('every choice of the first five questions is right for some incident', () => {
  const right = keys.flatMap((key) => key.questions.flatMap((one) => one.right));
  expect(
    questions
      .slice(0, 5)
      .flatMap(({ id }) => choices[id])
      .filter(({ id }) => !right.includes(id)),
  ).toEqual([]);
});

test('each of the six questions has a suggested length, and guidance that names no publisher', () => {
  expect(questions.length).toBe(6);
  expect(new Set(questions.map(({ id }) => id)).size).toBe(6);
  const publishers = new RegExp(incidents.map(({ publisher }) => publisher).join('|'));
  for (const { question, guidance, words } of questions) {
    expect(question).toMatch(/[?.]$/);
    expect(countWords(guidance)).toBeGreaterThanOrEqual(40);
    expect(guidance).not.toMatch(publishers);
    expect(words.from).toBeLessThan(words.to);
  }
  expect(questions.reduce((sum, { words }) => sum + words.from, 0)).toBeLessThanOrEqual(400);
  expect(questions.reduce((sum, { words }) => sum + words.to, 0)).toBeLessThanOrEqual(1200);
});
