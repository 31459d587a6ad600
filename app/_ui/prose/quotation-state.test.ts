import { expect, it } from 'vitest';
import { quotationLink } from './quotation-state.tsx';

const report = 'https://example.org/report';

it('a quotation links to its line in the report, without the writer’s quotation marks', () => {
  expect(quotationLink(report, ' “The fail-over, as built, took 43 s…” ')).toBe(
    `${report}#:~:text=The%20fail%2Dover%2C%20as%20built%2C%20took%2043%20s`,
  );
  expect(quotationLink(report, '• “The `limit`\nheld,”')).toBe(`${report}#:~:text=The%20limit%20held`);
  expect(quotationLink(`${report}#cause`, 'The cause')).toBe(`${report}#cause:~:text=The%20cause`);
});

it('no quotation can make the link leave the report', () => {
  for (const quotation of ['&text=x#y"><script>', 'half a \uD800 pair', '…', 'javascript:alert(1)']) {
    const { origin, pathname, search } = new URL(quotationLink(report, quotation));
    expect({ origin, pathname, search }).toEqual({ origin: 'https://example.org', pathname: '/report', search: '' });
  }
});
