import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { questions, type Question } from '#content/katas/outage-postmortem/questions.ts';
import type { QuestionKey } from '#content/prose/claim-verdicts.ts';
import { KeyReply } from './key-reply.tsx';

const [fallacy, , , , , prevention] = questions;
const right = (why = '') => ({ verdict: 'right', why }) as const;
const wrong = (why: string) => ({ verdict: 'wrong', why }) as const;

const reply = (question: Question, claims: string[], key: QuestionKey): string =>
  renderToStaticMarkup(<KeyReply question={question} claims={claims} questionKey={key} />)
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/\s+/g, ' ');

test('a wrong claim gets its own reason, or else the reason for the right one', () => {
  const key = { claimKey: { reliable: right(), latency: wrong('Nothing was slow.') }, whyRight: 'A link failed.' };
  expect(reply(fallacy, ['secure'], key)).toContain('The best fit is “The network is reliable”. A link failed.');
  expect(reply(fallacy, ['latency'], key)).toContain('The claim is wrong Nothing was slow.');
  for (const claim of ['latency', 'reliable']) expect(reply(fallacy, [claim], key)).not.toContain(key.whyRight);
});

test('two wrong concepts share one reason, and each has its link', () => {
  const key = { claimKey: { quorums: right(), partitions: right() }, whyRight: 'A link failed.' };
  const text = reply(prevention, ['consensus', 'vector-clocks'], key);
  expect(text.match(/A link failed|is wrong\.|Read about/g)).toEqual([
    'is wrong.',
    'is wrong.',
    'A link failed',
    'Read about',
    'Read about',
  ]);
});

test('an instructor’s reasons for the right choices explain a wrong claim, as plain text', () => {
  const reliable = right('<b>A link</b> failed.');
  const told = (claimKey: QuestionKey['claimKey']) => reply(fallacy, ['secure'], { claimKey });
  expect(told({ reliable })).toContain('“The network is reliable”. &lt;b&gt;A link&lt;/b&gt; failed.');
  expect(told({ reliable: right(), administrator: right('Two teams clashed.') })).toContain(
    'or “There is one administrator”. “There is one administrator”: Two teams clashed.',
  );
  expect(told({ reliable: right() })).toContain('The best fit is “The network is reliable”. Read about');
});
