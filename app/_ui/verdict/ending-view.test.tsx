import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { pageTextOf } from '#server/testing/page-text.ts';
import { Place } from './ending-view.tsx';

const read = (view: ReactElement) => pageTextOf(renderToStaticMarkup(view));

it.each([
  [9, /^On line 9, column 3 ?, line 7 when it was judged\.$/],
  [null, /^On line 7, which has been edited since\.$/],
])('a verdict follows a line that an edit has moved or removed (%s)', (now, words) => {
  expect(read(<Place line={7} column={3} lineNow={() => now} onReveal={() => undefined} />).text).toMatch(words);
});
