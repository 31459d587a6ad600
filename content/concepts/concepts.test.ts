import { describe, expect, test } from 'vitest';
import { catalogue } from '../catalogue.ts';
import { keyOf } from '../katas/outage-postmortem/keys/keys.ts';
import { conceptId, conceptIds, isConceptId } from './concept.ts';
import { conceptOf, concepts } from './concepts.ts';
import { furtherEntries, glossary, glossaryEntry, katasShowing } from './glossary.ts';

const words = (text: string) => text.trim().split(/\s+/).length;
const sentences = (text: string) => [...new Intl.Segmenter('en', { granularity: 'sentence' }).segment(text)].length;

test('the glossary has the fifteen concepts, in the order of their ids', () => {
  expect(concepts.map(({ id }) => id)).toEqual(conceptIds);
  expect(new Set(conceptIds).size).toBe(15);
  expect(new Set(concepts.map(({ name }) => name)).size).toBe(15);
  for (const id of conceptIds) expect(conceptOf(id).id).toBe(id);
});

test('the quiz, claims and keys refuse the glossary’s further entries', () => {
  expect(furtherEntries.map(({ id }) => id)).toEqual(expect.arrayContaining(['linearizability', 'isolation']));
  expect(furtherEntries.filter(({ id }) => conceptId.safeParse(id).success)).toEqual([]);
});

test('an unknown concept id is rejected', () => {
  expect(conceptId.safeParse('quorums').success).toBe(true);
  for (const other of ['Quorums', 'quorum', '', '__proto__', 'constructor', 7]) {
    expect(conceptId.safeParse(other).success).toBe(false);
    expect(isConceptId(String(other))).toBe(false);
  }
});

test('a concept lists its best start, then the kata in its picture, and variants last', () => {
  expect(katasShowing(glossaryEntry('partitions'), catalogue).map(({ slug }) => slug)).toMatchObject([
    'quorum-register',
    'primary-backup',
    'raft-election',
    ...Array.from({ length: 5 }, () => expect.any(String)),
    'election-on-etcd',
    'election-on-zookeeper',
  ]);
});

test('a further entry lists only incidents whose answer key speaks of it', () => {
  const signs: Record<string, RegExp> = { leases: /\bleases\b/, sharding: /\bshard/, 'state-machines': /same state/ };
  for (const { id, incidents } of furtherEntries)
    for (const slug of incidents) expect(JSON.stringify(keyOf(slug)), `${id}: ${slug}`).toMatch(signs[id]!);
});

describe.each(glossary)('$name', (entry) => {
  const { id, name, definition, goesWrong, confusedWith, source, startWith, pictureFrom } = entry;

  test('the concept is defined in two to four sentences', () => {
    expect(sentences(definition)).toBeGreaterThanOrEqual(2);
    expect(sentences(definition)).toBeLessThanOrEqual(4);
    expect(words(definition)).toBeLessThanOrEqual(100);
  });

  test('the concept has a story of 60 to 120 words in which it goes wrong', () => {
    expect(words(goesWrong)).toBeGreaterThanOrEqual(60);
    expect(words(goesWrong)).toBeLessThanOrEqual(120);
  });

  test('the concept names its original source, with a year', () => {
    expect(source.what.length).toBeGreaterThan(20);
    expect(source.where).toMatch(/\b(19|20)\d\d\b/);
  });

  test('the concept is contrasted only with other concepts', () => {
    const others = confusedWith.map((one) => one.id);
    expect(others.length).toBeGreaterThanOrEqual(2);
    expect(others).not.toContain(id);
    expect(new Set(others).size).toBe(others.length);
    for (const { difference } of confusedWith) expect(difference, name).toMatch(/^[A-Z“].*[.]$/);
  });

  test('the concept starts with a kata on the map, and takes any picture from a coding kata that names it', () => {
    const katas = katasShowing(entry, catalogue);
    expect(katas[0]).toMatchObject({ slug: startWith, track: expect.any(String) });
    if (pictureFrom) expect(katas.find(({ slug }) => slug === pictureFrom)?.languages).toContain('typescript');
  });

  test('the concept retells no incident from the catalogue', () => {
    const publishers =
      /\b(AWS|Amazon|Cloudflare|Facebook|GitHub|GitLab|Google|Kinesis|Mozilla|Firefox|PagerDuty|Roblox|Stripe)\b/;
    expect(goesWrong).not.toMatch(publishers);
    expect(definition).not.toMatch(publishers);
  });
});

describe.each(concepts)('$name, one of the fifteen', ({ id, atWorkWhere, incidents }) => {
  test('the concept has a telltale sign that fits into the middle of a sentence', () => {
    expect(atWorkWhere).toMatch(/^[a-z].*[a-z]$/);
    expect(words(atWorkWhere)).toBeLessThanOrEqual(30);
  });

  test('the concept lists at most four incidents, and each one’s answer key names it', () => {
    expect(incidents.length).toBeLessThanOrEqual(4);
    expect(new Set(incidents).size).toBe(incidents.length);
    for (const slug of incidents) {
      const { right, defensible } = keyOf(slug)!.questions[5];
      expect([...right, ...Object.keys(defensible)], slug).toContain(id);
    }
  });
});
