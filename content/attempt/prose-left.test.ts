import { describe, expect, it } from 'vitest';
import { leftToSubmit, type SavedWork } from './left-to-submit.ts';

const at = (seconds: number): Date => new Date(Date.UTC(2026, 2, 1) + seconds * 1000);
const code = {};
const argument = { prose: 'argument' as const };
const analysis = { prose: 'analysis' as const };
const draft = { language: 'typescript' as const, source: 'draft', prose: null, savedAt: at(10) };
const work = (over: Partial<SavedWork> = {}): SavedWork => ({
  draft,
  submission: null,
  writing: null,
  untouched: { typescript: 'starter', javascript: 'js starter' },
  ...over,
});
const submission = { language: 'typescript' as const, source: 'submitted', createdAt: at(5) };

describe('unsubmitted code', () => {
  it('the last draft is submitted', () => {
    expect(leftToSubmit(code, work())).toEqual({ code: { language: 'typescript', source: 'draft' }, prose: null });
    expect(leftToSubmit(code, work({ submission })).code).not.toBeNull();
  });

  it.each([
    ['nothing was saved', { draft: null }],
    ['nobody touched the starter', { draft: { ...draft, source: 'starter' } }],
    ['the editor is empty', { draft: { ...draft, source: ' \n' } }],
    ['it was submitted already', { submission: { ...submission, source: 'draft' } }],
    ['something newer was submitted', { submission: { ...submission, createdAt: at(11) } }],
    ['the kata is prose', { draft: { ...draft, language: null } }],
  ])('nothing is submitted if %s', (_why, over) => {
    expect(leftToSubmit(code, work(over)).code).toBeNull();
  });

  it('the same text in another language is another submission', () => {
    const other = { ...submission, source: 'draft', language: 'javascript' as const };
    expect(leftToSubmit(code, work({ submission: other })).code).not.toBeNull();
  });
});

describe('unsubmitted prose', () => {
  const prose = { argument: 'Once, because …' };
  const written = work({ draft: { ...draft, prose } });

  it('an argument is submitted with the code, but prose that the kata does not ask for is not', () => {
    expect(leftToSubmit(argument, written).prose).toEqual({ kind: 'argument', prose });
    const more = work({ draft: { ...draft, prose: { ...prose, more: 'x' } } });
    expect(leftToSubmit(argument, more).prose).toEqual({ kind: 'argument', prose });
    expect(leftToSubmit(code, written).prose).toBeNull();
  });

  it.each([
    ['is blank', { draft: { ...draft, prose: { argument: ' \n' } } }],
    ['was never begun', { draft: { ...draft, prose: {} } }],
    ['was submitted already', { writing: { prose, createdAt: at(5) } }],
    ['was submitted since', { writing: { prose: { argument: 'Newer' }, createdAt: at(11) } }],
  ])('prose is not submitted if it %s', (_why, over) => {
    expect(leftToSubmit(argument, { ...written, ...over }).prose).toBeNull();
  });

  it('an analysis is submitted once it has a word, but not if it only has an incident', () => {
    const blank = { incident: 'some-outage', answers: ['', '', '', '', '', ''], quotation: '', concepts: [] };
    const draftOf = (more: object) => work({ draft: { ...draft, language: null, prose: { ...blank, ...more } } });
    expect(leftToSubmit(analysis, draftOf({})).prose).toBeNull();
    const answers = ['', 'One word', '', '', '', ''];
    expect(leftToSubmit(analysis, draftOf({ answers })).prose).toEqual({
      kind: 'analysis',
      prose: { ...blank, answers },
    });
  });

  it('prose is not submitted again just because its fields are in another order', () => {
    const one = { incident: 'i', quotation: 'q', concepts: ['quorums'] };
    const other = { concepts: ['quorums'], quotation: 'q', incident: 'i' };
    const writing = { prose: other, createdAt: at(5) };
    expect(leftToSubmit(analysis, work({ draft: { ...draft, prose: one }, writing })).prose).toBeNull();
  });
});
