import { describe, expect, it } from 'vitest';
import { conceptIds } from '#content/concepts/concept.ts';
import { citationOf } from '#content/katas/outage-postmortem/citations.ts';
import { analysisOf, emptyAnalysis, proseOf, withAnswer } from './analysis-draft.ts';
import {
  findConcepts,
  askedAt,
  chipBefore,
  insertedChip,
  keptText,
  shownPieces,
  shownText,
} from './shown-citations.ts';

describe('citations in a field', () => {
  it('a field shows every citation by name and stores it by id', () => {
    const kept = conceptIds.map((id) => `a ${citationOf(id)} b`).join('\n');
    expect(shownText(kept)).toContain('a ⟦Quorums and membership⟧ b');
    expect(keptText(shownText(kept))).toBe(kept);
  });

  it('a field leaves other brackets and unknown names alone', () => {
    for (const text of ['⟦0⟧ ⟦16⟧ ⟦99⟧ [7] [[blockchain]] ⟦⟧ ⟦1', '⟦Failure detector⟧'])
      expect([keptText(text), shownText(text)]).toEqual([text, text]);
  });

  it('a text split at its citations joins up unchanged', () => {
    const shown = 'x ⟦Failure detectors⟧⟦failure detectors⟧ y ⟦16⟧\n';
    const again = shownPieces(shown).map((piece) => (piece.kind === 'text' ? piece.text : `⟦${piece.name}⟧`));
    expect(again.join('')).toBe(shown);
    expect(shownPieces(shown).filter(({ kind }) => kind === 'chip')).toHaveLength(1);
  });

  it('Backspace deletes a whole citation', () => {
    expect(chipBefore('far ⟦Timing models⟧', 19)).toBe(4);
    expect(chipBefore('far ⟦Timing models⟧', 18)).toBeNull();
  });

  it('a new citation is spaced from words but not from punctuation', () => {
    expect(insertedChip(7, 'far', 'But')).toBe(' ⟦Failure detectors⟧ ');
    expect(insertedChip(7, 'far ', '. But')).toBe('⟦Failure detectors⟧');
    expect(insertedChip(7, '', '')).toBe('⟦Failure detectors⟧ ');
  });
});

describe('the concept search', () => {
  it('an @ at the start of a word opens the concept search', () => {
    expect(askedAt('It was (@', 9)).toEqual({ at: 8, query: '' });
    expect(askedAt('It was @fail here', 12)).toEqual({ at: 7, query: 'fail' });
    expect(askedAt('ada@example', 11)).toBeNull();
    expect(askedAt('@ far', 5)).toBeNull();
  });

  it('a learner finds a concept by its number or any word of its name', () => {
    expect(findConcepts('7').map(({ id }) => id)).toEqual(['failure-detectors']);
    expect(findConcepts('DETECT').map(({ id }) => id)).toEqual(['failure-detectors']);
    expect(findConcepts('')).toHaveLength(15);
    expect(findConcepts('zzz')).toEqual([]);
  });
});

describe('an analysis in a draft', () => {
  const incident = 'github-2018-10-21';

  it('a draft restores an analysis, with the concepts that its answers cite', () => {
    const analysis = withAnswer(emptyAnalysis(incident), 3, 'Far. [[failure-detectors]]');
    expect(analysis.concepts).toEqual(['failure-detectors']);
    expect(analysisOf(proseOf(analysis), incident)).toEqual(analysis);
  });

  it('an analysis is empty if its draft is malformed or about another incident', () => {
    const other = proseOf(withAnswer(emptyAnalysis('stripe-2019-07-10'), 0, 'x'));
    expect(analysisOf(other, incident)).toEqual(emptyAnalysis(incident));
    expect(analysisOf(null, incident)).toEqual(emptyAnalysis(incident));
    expect(analysisOf({ incident, answers: 'x', quotation: ['y'] }, incident)).toEqual(emptyAnalysis(incident));
    expect(analysisOf({ incident, answers: ['x'] }, incident).answers).toEqual(['x', '', '', '', '', '']);
  });
});
