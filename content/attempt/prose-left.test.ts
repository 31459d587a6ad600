import { describe, expect, it } from 'vitest';
import { proseLeft, type SavedProse } from './prose-left.ts';

const at = (seconds: number): Date => new Date(Date.UTC(2026, 2, 1) + seconds * 1000);
const code = {};
const argument = { prose: 'argument' as const };
const analysis = { prose: 'analysis' as const };
const draft = { prose: null, savedAt: at(10) };
const work = (over: Partial<SavedProse>): SavedProse => ({ draft, writing: null, ...over });

describe('unsubmitted prose', () => {
  const prose = { argument: 'Once, because …' };
  const written = work({ draft: { ...draft, prose } });

  it('an argument is submitted with the code, but prose that the kata does not ask for is not', () => {
    expect(proseLeft(argument, written)).toEqual({ kind: 'argument', prose });
    const more = work({ draft: { ...draft, prose: { ...prose, more: 'x' } } });
    expect(proseLeft(argument, more)).toEqual({ kind: 'argument', prose });
    expect(proseLeft(code, written)).toBeNull();
  });

  it.each([
    ['is blank', { draft: { ...draft, prose: { argument: ' \n' } } }],
    ['was never begun', { draft: { ...draft, prose: {} } }],
    ['was submitted already', { writing: { prose, createdAt: at(5) } }],
    ['was submitted since', { writing: { prose: { argument: 'Newer' }, createdAt: at(11) } }],
  ])('prose is not submitted if it %s', (_why, over) => {
    expect(proseLeft(argument, { ...written, ...over })).toBeNull();
  });

  it('an analysis is submitted once it has a word, but not if it only has an incident', () => {
    const blank = { incident: 'some-outage', answers: ['', '', '', '', '', ''], quotation: '', concepts: [] };
    const draftOf = (more: object) => work({ draft: { ...draft, prose: { ...blank, ...more } } });
    expect(proseLeft(analysis, draftOf({}))).toBeNull();
    const answers = ['', 'One word', '', '', '', ''];
    expect(proseLeft(analysis, draftOf({ answers }))).toEqual({
      kind: 'analysis',
      prose: { ...blank, answers },
    });
  });

  it('prose is not submitted again just because its fields are in another order', () => {
    const one = { incident: 'i', quotation: 'q', concepts: ['quorums'] };
    const other = { concepts: ['quorums'], quotation: 'q', incident: 'i' };
    const writing = { prose: other, createdAt: at(5) };
    expect(proseLeft(analysis, work({ draft: { ...draft, prose: one }, writing }))).toBeNull();
  });
});
