/**
 * Teaches the parser `$formula$` and `$$formula$$`. remark-math would read "$5 or $10" as a formula, and let a `$$` that
 * does not end a line of its own swallow the rest of the file. So this follows Pandoc: a formula hugs its single dollar
 * signs, no digit stands beside it, and it ends within its paragraph.
 */
import type { Literal } from 'mdast';
import type { Code, Extension, State, Token, Tokenizer } from 'micromark-util-types';

export interface Formula extends Literal {
  type: 'formula';
  isDisplay: boolean;
}

declare module 'mdast' {
  interface PhrasingContentMap {
    formula: Formula;
  }
  interface RootContentMap {
    formula: Formula;
  }
}

declare module 'micromark-util-types' {
  interface TokenTypeMap {
    formula: 'formula';
    formulaData: 'formulaData';
  }
}

const dollar = '$'.charCodeAt(0);
const backslash = '\\'.charCodeAt(0);
/** The parser gives tabs and line ends negative codes. */
const isLineEnd = (code: number): boolean => code < -2;
const matches = (code: Code, pattern: RegExp): boolean => code !== null && pattern.test(String.fromCharCode(code));

/** GitHub also takes backticks inside the dollar signs. Any other backtick means that the sign is part of some code. */
function texIn(written: string): string | undefined {
  const [, display, quoted, hugged] = /^\$(?:\$(.+)\$|`([^`]+)`|(?!\s)([^`]+)(?<!\s))\$$/s.exec(written) ?? [];
  return display ?? quoted ?? hugged;
}

const tokenizeFormula: Tokenizer = function (effects, ok, nok) {
  const endsPrice = matches(this.previous, /\d/);
  const isInWord = matches(this.previous, /[a-z]/i);
  let signs = 0;
  let signsInRow = 0;
  let isEscaped = false;

  const opening: State = (code) => {
    if (code !== dollar || signs === 2) return inside(code);
    signs += 1;
    effects.consume(code);
    return opening;
  };

  const inside: State = (code) => {
    if (code === null) return nok(code);
    signsInRow = code === dollar && !isEscaped ? signsInRow + 1 : 0;
    isEscaped = code === backslash && !isEscaped;
    if (!isLineEnd(code)) {
      effects.consume(code);
      return signsInRow === signs ? after : inside;
    }
    // The parser needs each line end as a token of its own.
    effects.exit('formulaData');
    return lineEnd(code);
  };

  const lineEnd: State = (code) => {
    effects.enter('lineEnding');
    effects.consume(code);
    effects.exit('lineEnding');
    return (next) => {
      if (next === null) return nok(next);
      effects.enter('formulaData');
      return inside(next);
    };
  };

  const after: State = (code) => {
    effects.exit('formulaData');
    const written = this.sliceSerialize(effects.exit('formula'));
    // The second sign begins a price or a variable, as in $HOME/$USER.
    const beginsWord = matches(code, /\d/) || (matches(code, /[a-z]/i) && (isInWord || /[^\w})\]']\$$/.test(written)));
    return texIn(written) !== undefined && !(signs === 1 && (beginsWord || endsPrice)) ? ok(code) : nok(code);
  };

  return (code) => {
    effects.enter('formula');
    effects.enter('formulaData');
    return opening(code);
  };
};

export const formulaSyntax: Extension = { text: { [dollar]: { name: 'formula', tokenize: tokenizeFormula } } };

/** The part of mdast-util-from-markdown's context that `formulaNodes` uses. */
interface Building {
  enter(node: Formula, token: Token): void;
  exit(token: Token): void;
  buffer(): void;
  resume(): string;
  sliceSerialize(token: Token): string;
}

export const formulaNodes = {
  enter: {
    formula(this: Building, token: Token): undefined {
      const written = this.sliceSerialize(token);
      this.enter({ type: 'formula', value: texIn(written)!, isDisplay: written.startsWith('$$') }, token);
      // The line ends inside it would otherwise become text.
      this.buffer();
    },
  },
  exit: {
    formula(this: Building, token: Token): undefined {
      this.resume();
      this.exit(token);
    },
  },
};
