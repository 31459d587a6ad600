import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import GlobalError from './global-error.tsx';

test('the last-resort error page offers a retry that needs no script', () => {
  const page = renderToStaticMarkup(<GlobalError error={new Error('The layout failed.')} />);
  expect(page).toMatch(/<a href=""[^>]*>Try again<\/a>/);
});
