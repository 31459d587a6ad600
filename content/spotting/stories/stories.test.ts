/** Checks every story against the rules that a test can enforce without understanding it. */
import { describe, expect, test } from 'vitest';
import { conceptIds, type ConceptId } from '#content/concepts/concept.ts';
import { findStory, questionFor, stories } from './stories.ts';

/** Words that would give the concept away: its name and its jargon. */
const givesAway: Readonly<Record<ConceptId, RegExp>> = {
  fallacies: /\b(fallac\w*|reliab\w*|latency|bandwidth|topolog\w*|administrators?|homogen\w*|secure)\b/i,
  'failure-models':
    /\b(failure model|byzantine|crash\w*|omission|correlat\w*|independen\w*|gr[ae]y failure|fault\w* model)\b/i,
  'timing-models': /\b(\w*synchron\w*|timing model|bound|bounds|bounded|partial\w*)\b/i,
  'happens-before': /\b(happen(s|ed)[ -]before|lamport|logical|causal\w*|cause[ds]?|clocks?|happens?|precede\w*)\b/i,
  'vector-clocks': /\b(vectors?|concurren\w*|versions?|clocks?|siblings?|diverge\w*)\b/i,
  'physical-clocks': /\b(clocks?|skew\w*|drift\w*|monoton\w*|ntp|synchron\w*|leap second|lease[ds]?)\b/i,
  'failure-detectors': /\b(detect\w*|suspect\w*|heart ?beats?|liveness|false (alarm|positive)|health ?checks?|phi)\b/i,
  consensus: /\b(consensus|agree\w*|paxos|raft|flp|unanim\w*|two-phase|commit\w*)\b/i,
  'leader-election': /\b(leaders?|elect\w*|terms?|fenc\w*|tokens?|epochs?|split.?brain|primary|master)\b/i,
  quorums: /\b(quor\w*|majorit\w*|members?\w*|vot(e|es|ing)|overlap\w*)\b/i,
  partitions: /\b(partition\w*|split\w*|cap|pacelc|lineari[sz]ab\w*|available|availability|consisten\w*)\b/i,
  replication: /\b(replica\w*|replicat\w*|consisten\w*|eventual\w*|lag\w*|stale\w*|standby|followers?|primary)\b/i,
  idempotency: /\b(idempot\w*|(exactly|at.least|at.most)[ -]once|dedup\w*|duplicat\w*|delivery semantics)\b/i,
  overload: /\b(overload\w*|back.?off|jitter|thundering|herds?|metastab\w*|retry storm|congest\w*|shed(ding)?)\b/i,
  'blast-radius':
    /\b(blast|radius|static(ally)?|cells?|canar\w*|control plane|data plane|circular|stag(ed|es)|bulkheads?)\b/i,
};

const words = (text: string) => text.trim().split(/\s+/).length;
const sentence = /^[A-Z“0-9].*[.”?!]$/;

test('there are at least 45 stories, and at least three per concept', () => {
  expect(stories.length).toBeGreaterThanOrEqual(45);
  for (const id of conceptIds)
    expect(stories.filter(({ concepts }) => concepts.some((shown) => shown === id)).length, id).toBeGreaterThanOrEqual(
      3,
    );
});

test('every story has a unique id and text', () => {
  expect(new Set(stories.map(({ id }) => id)).size).toBe(stories.length);
  expect(new Set(stories.map(({ text }) => text)).size).toBe(stories.length);
});

test('each concept is the main one of some story', () => {
  for (const id of conceptIds) expect(stories.map(({ concepts }) => concepts[0])).toContain(id);
});

describe.each(stories)('$id', ({ id, text, concepts, tempting, why }) => {
  test('the story has 60 to 120 words', () => {
    expect(words(text)).toBeGreaterThanOrEqual(60);
    expect(words(text)).toBeLessThanOrEqual(120);
  });

  test('neither the story’s text nor its id names its concept', () => {
    for (const concept of concepts) {
      expect(text.match(givesAway[concept])?.[0]).toBeUndefined();
      expect(id.replaceAll('-', ' ')).not.toMatch(givesAway[concept]);
    }
    expect(conceptIds.some((concept) => id.includes(concept))).toBe(false);
  });

  test('the story shows one or two different concepts', () => {
    expect([1, 2]).toContain(concepts.length);
    expect(new Set(concepts).size).toBe(concepts.length);
  });

  test('the story has tempting wrong answers, each with a reason', () => {
    const ids = tempting.map((one) => one.id);
    expect(ids.length).toBeGreaterThanOrEqual(2);
    expect(new Set(ids).size).toBe(ids.length);
    for (const concept of concepts) expect(ids).not.toContain(concept);
    for (const reason of tempting) {
      expect(reason.why).toMatch(sentence);
      expect(words(reason.why)).toBeLessThanOrEqual(45);
    }
  });

  test('the story says why the right answer is right', () => {
    expect(why).toMatch(sentence);
    expect(words(why)).toBeGreaterThanOrEqual(15);
    expect(words(why)).toBeLessThanOrEqual(70);
  });

  test('the story’s question holds only its id, its text and the number of picks', () => {
    expect(questionFor(id)).toEqual({ id, text, picks: concepts.length });
  });
});

test('an unknown story is neither found nor asked', () => {
  for (const id of ['', 'nothing', '__proto__', 'constructor']) {
    expect(findStory(id)).toBeUndefined();
    expect(() => questionFor(id)).toThrow(RangeError);
  }
});
