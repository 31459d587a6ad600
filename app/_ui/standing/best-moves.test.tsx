import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import { BestMoves } from './best-moves.tsx';

const read = (view: ReactElement) => pageTextOf(renderToStaticMarkup(view));

it('a level’s best score mentions par only if it took more moves', () => {
  const words = [null, 4, 5, 7].map((best) => read(<BestMoves best={best} par={5} />).text);
  expect(words).toEqual(['–not won', '4', '5', '7 (+2 over par)']);
});
