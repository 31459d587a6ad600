import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { WayIn } from './way-in.tsx';

const demo = { email: 'instructor@demo.invalid' };

test('an installation with only demo data says so, and still leads to its first account', () => {
  const html = renderToStaticMarkup(<WayIn isNew demo={demo} />);
  expect(html).toMatch(/This is a demo.*instructor@demo\.invalid.*link printed when the server started/);
  expect(html).not.toContain('no accounts');
});

test('an installation with real accounts does not call itself a demo', () => {
  expect(renderToStaticMarkup(<WayIn isNew={false} demo={demo} />)).toContain('This site also has a demo.');
  expect(renderToStaticMarkup(<WayIn isNew={false} demo={null} />)).toBe('');
});
