import { describe, expect, test } from 'vitest';
import { leastWordsPerAnswer, totalWords } from './findings.ts';
import { goodResolverAnalysis } from './samples/good-cloudflare-1111-2023-10-04.ts';
import { goodGithubAnalysis } from './samples/good-github-2018-10-21.ts';
import { analysisSchema, checkAnalysis, fieldLimits, wordsPerAnswer, type Analysis } from './structure.ts';
import { structuralFailings } from './testing/structural-failings.ts';

const good = analysisSchema.parse(goodGithubAnalysis);
const withAnswers = (answers: Readonly<Record<number, string>>): Analysis['answers'] =>
  analysisSchema.shape.answers.parse(good.answers.map((answer, index) => answers[index] ?? answer));
const words = (count: number) => 'word '.repeat(count);
const blocking = (analysis: Analysis, publisherText?: string) =>
  checkAnalysis(analysis, { publisherText }).filter(({ blocks }) => blocks);
const messages = (analysis: Analysis) => checkAnalysis(analysis).map(({ message }) => message);

describe('a complete analysis', () => {
  test.each([goodGithubAnalysis, goodResolverAnalysis])(
    'a complete analysis of $incident may be submitted',
    (sample) => {
      const analysis = analysisSchema.parse(sample);
      expect(analysis).toEqual(sample);
      expect(blocking(analysis)).toEqual([]);
    },
  );

  test('a complete analysis gets a finding for each check, in the page’s order', () => {
    expect(messages(good)).toEqual([
      'Incident chosen.',
      'All six claims are made.',
      'All six questions are answered.',
      expect.stringMatching(/^4\d\d words \(400 to 1,200 required\)\.$/),
      'Quotation not checked: the report is not stored here.',
    ]);
  });

  test('a quotation is looked up in the report if there is one, but never blocks submission', () => {
    const verbatim = (text: string | undefined) =>
      checkAnalysis(good, { publisherText: text }).find(({ check }) => check === 'verbatim');
    expect(verbatim(`They were ${good.quotation} for most calls.`)).toMatchObject({ state: 'held', blocks: false });
    expect(verbatim('Something else happened.')).toMatchObject({ state: 'not-found', blocks: false });
    expect(verbatim(undefined)).toMatchObject({ state: 'not-checked', blocks: false });
    expect(verbatim(' \n')).toMatchObject({ state: 'not-checked', blocks: false });
  });
});

describe('incomplete analyses', () => {
  test.each(structuralFailings)('an analysis with $failing cannot be submitted, and a message says why', (sample) => {
    const { finding, overlay = {}, answers = {}, everyAnswer } = sample;
    const replaced =
      everyAnswer === undefined ? answers : Object.fromEntries([0, 1, 2, 3, 4, 5].map((at) => [at, everyAnswer]));
    const found = blocking({ ...good, ...overlay, answers: withAnswers(replaced) });
    expect(found).toEqual([expect.objectContaining(finding)]);
    expect(found[0]!.message).toMatch(/^[A-Z0-9].*\.$/);
  });
});

describe('word counts', () => {
  test.each([
    [totalWords.least - 1, 'too-few', '399 words (400 to 1,200 required): 1 to go.'],
    [totalWords.least, 'held', '400 words (400 to 1,200 required).'],
    [totalWords.most, 'held', '1,200 words (400 to 1,200 required).'],
    [totalWords.most + 1, 'too-many', '1,201 words (400 to 1,200 required): 1 too many.'],
  ])('an analysis of %i words gets the finding “%s”', (total, state, message) => {
    const rest = words(total - 5 * leastWordsPerAnswer);
    const answers = withAnswers(
      Object.fromEntries([0, 1, 2, 3, 4, 5].map((at) => [at, at === 5 ? rest : words(leastWordsPerAnswer)])),
    );
    expect(checkAnalysis({ ...good, answers })).toContainEqual(
      expect.objectContaining({ check: 'words', state, message, words: total }),
    );
  });

  test('twenty words are enough for an answer, but nineteen are not', () => {
    const open = (count: number) =>
      checkAnalysis({ ...good, answers: withAnswers({ 0: words(count), 3: words(count) }) })[2];
    expect(open(20)).toMatchObject({ state: 'held', answered: 6, open: [] });
    expect(open(19)).toMatchObject({
      state: 'missing',
      answered: 4,
      open: [1, 4],
      message: 'Questions 1 and 4 need answers of at least 20 words. Even a no needs a reason.',
    });
  });

  test('punctuation and invisible characters do not count as words', () => {
    const counts = (text: string) => wordsPerAnswer({ answers: withAnswers({ 0: text }) })[0];
    expect(counts('It stopped, at 22:52 — “for 43 s”. …')).toBe(8);
    expect(counts('# - * > | `` ~~ __ ![]() 🙂')).toBe(0);
    expect(counts('one\u200Bword two\u00ADwords th\u2060ree')).toBe(3);
    expect(counts("don’t can't")).toBe(2);
  });

  test('the quotation’s words do not count', () => {
    const at = (analysis: Analysis) => checkAnalysis(analysis)[2];
    expect(at({ ...good, quotation: words(50) })).toEqual(at({ ...good, quotation: words(5) }));
  });
});

test('practice has no minimum for the whole text, but keeps the maximum', () => {
  const blockedAt = (count: number) => {
    const answers = good.answers.map(() => words(count)) as Analysis['answers'];
    return checkAnalysis({ ...good, answers }, { inPractice: true }).flatMap(({ blocks, check }) =>
      blocks ? check : [],
    );
  };
  expect([19, 20, 201].map(blockedAt)).toEqual([['answers'], [], ['words']]);
});

describe('hostile input', () => {
  const hundredKilobytes = 'x'.repeat(100_000);

  test.each([
    [
      'an answer',
      { answers: withSecond(hundredKilobytes) },
      'This answer has 100,000 characters; the limit is 10,000.',
    ],
    ['the quotation', { quotation: hundredKilobytes }, 'The quotation has 100,000 characters; the limit is 1,000.'],
    ['the incident', { incident: hundredKilobytes }, 'The incident’s name has 100,000 characters; the limit is 100.'],
  ])('oversized input in %s is refused with a clear message', (_where, overlay, message) => {
    const parsed = analysisSchema.safeParse({ ...good, ...overlay });
    expect(parsed.error?.issues.map((issue) => issue.message)).toEqual([message]);
    const found = checkAnalysis({ ...good, ...overlay });
    expect(found.length).toBe(1);
    expect(found[0]).toMatchObject({ check: 'size', state: 'too-long', blocks: true });
  });

  function withSecond(answer: string): Analysis['answers'] {
    const [first, , ...rest] = good.answers;
    return [first, answer, ...rest];
  }

  test('an answer may reach its size limit, and the finding names one that exceeds it', () => {
    const answers = withAnswers({ 5: 'x '.repeat(fieldLimits.answer / 2) });
    expect(checkAnalysis({ ...good, answers }).some(({ check }) => check === 'size')).toBe(false);
    const longer = checkAnalysis({
      ...good,
      answers: [...answers.slice(0, 5), `${answers[5]}x`] as Analysis['answers'],
    });
    expect(longer.map(({ message }) => message)).toEqual(['Answer 6 has 10,001 characters; the limit is 10,000.']);
  });

  test('markup and bidirectional characters are kept and counted as plain text', () => {
    const answer = '<script>alert("one")</script> \u202Eevil\u202C <img src=x onerror=y>';
    const parsed = analysisSchema.parse({ ...good, answers: withAnswers({ 0: answer }) });
    expect(parsed.answers[0]).toBe(answer);
    expect(wordsPerAnswer(parsed)[0]).toBe(10);
  });

  test('a lone surrogate and U+0000, which the database cannot store, become U+FFFD', () => {
    const parsed = analysisSchema.parse({
      ...good,
      answers: withAnswers({ 1: 'a\uD800b\u0000c 🙂' }),
      quotation: 'x\u0000',
    });
    expect(parsed.answers[1]).toBe('a\uFFFDb\uFFFDc 🙂');
    expect(parsed.quotation).toBe('x\uFFFD');
  });

  test('the check copes with input that bypassed the schema', () => {
    const text = '\uD800\u0000\u202E'.repeat(100);
    expect(() =>
      checkAnalysis({ ...good, incident: text.slice(0, 50), answers: withSecond(text), quotation: text }),
    ).not.toThrow();
  });

  test.each([
    ['five answers', { answers: good.answers.slice(0, 5) }],
    ['seven answers', { answers: [...good.answers, ''] }],
    ['a number for an answer', { answers: [1, '', '', '', '', ''] }],
    ['another field', { key: 'please' }],
    ['no list of claims', { claims: 'quorums' }],
    ['51 choices', { claims: Array(51).fill('quorums') }],
    ['a huge choice', { claims: [hundredKilobytes] }],
  ])('the schema refuses an analysis with %s', (_what, overlay) => {
    expect(analysisSchema.safeParse({ ...good, ...overlay }).success).toBe(false);
  });

  test('the schema drops unknown and surplus choices, and keeps the text', () => {
    const claims = ['__proto__', 'constructor', 'latency', 'reliable', 'quorums', 'quorums'];
    expect(analysisSchema.parse({ ...good, claims })).toEqual({ ...good, claims: ['reliable', 'quorums'] });
  });
});
