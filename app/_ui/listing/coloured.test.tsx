import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { Coloured } from './coloured.tsx';

const text = '\tok\u202e();';

test.each([
  { when: 'before', tokens: undefined },
  { when: 'after', tokens: [{ text, className: 'name' }] },
])('a listing names an invisible character $when its colours arrive', ({ tokens }) => {
  expect(renderToStaticMarkup(<Coloured text={text} tokens={tokens} />)).toContain('\tok⟨U+202E⟩();');
});
