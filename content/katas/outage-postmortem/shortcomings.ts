/**
 * What an analysis lacks, for its reviewer and its writer. Only the deadline submits one that lacks anything. Pure, and
 * derived from the stored text.
 */
import { wasCut } from '#content/prose/cut-to-limit.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { figure, leastWordsPerAnswer, numbered, quotationWords, totalWords, type Finding } from './findings.ts';
import { checkAnalysis, fieldLimits, type Analysis } from './structure.ts';

/** One sentence each. Empty if the analysis passes every check. */
export function shortcomingsOf(analysis: Analysis): string[] {
  const cut = (field: string, text: string, limit: number): string[] =>
    wasCut(text, limit) ? [`${field} was cut at ${figure.format(limit)} characters.`] : [];
  return [
    ...checkAnalysis(analysis)
      .filter(({ blocks }) => blocks)
      // Earlier versions asked for no claims.
      .filter(({ check }) => check !== 'claims' || analysis.claims !== undefined)
      .map(stated),
    ...analysis.answers.flatMap((text, index) => cut(`Answer ${index + 1}`, text, fieldLimits.answer)),
    ...cut('The quotation', analysis.quotation, fieldLimits.quotation),
  ];
}

/** A finding's own message tells the writer what to do, and it is too late for that. */
function stated(finding: Finding): string {
  switch (finding.check) {
    case 'answers': {
      const numbers = withAnd(finding.open.map(String));
      const which = finding.open.length === 1 ? `Answer ${numbers} has` : `Answers ${numbers} have`;
      return `${which} fewer than ${leastWordsPerAnswer} words.`;
    }
    case 'words':
      return `It has ${outside(finding.words, totalWords)}.`;
    case 'quotation':
      return finding.state === 'missing'
        ? 'The quotation is missing.'
        : `The quotation has ${outside(finding.words, quotationWords)}.`;
    case 'claims':
      return `It makes no claim for ${numbered('question', finding.open)}.`;
    case 'size':
    case 'incident':
    case 'verbatim':
      return finding.message;
  }
}

const outside = (words: number, { least, most }: { least: number; most: number }): string =>
  `${counted(words, 'word')} instead of ${least} to ${figure.format(most)}`;
