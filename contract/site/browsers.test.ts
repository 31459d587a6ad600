import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isOlderBrowser, supportedBrowsers } from './browsers.ts';

test.each([
  ['(Windows NT 10.0) Chrome/#.0.0.0 Safari/537.36 Edg/#.0.0.0', ['99', '122'], ['123', '156']],
  ['(Linux; Android 14; wv) Version/4.0 Chrome/#.0.0.0 Safari/537.36', ['122'], ['123']],
  ['(X11; Linux x86_64; rv:#.0) Gecko/20100101 Firefox/#.0', ['115', '127'], ['128']],
  ['(Macintosh; Intel Mac OS X 10_15_7) Version/# Safari/605.1.15', ['16.6', '17.4.1'], ['17.5', '17.10', '26.0']],
  ['(iPad; CPU OS # like Mac OS X) CriOS/140.0 Mobile/15E148 Safari/604.1', ['17_4_1'], ['17_5', '18_0']],
  ['Unknown/#', [], ['1']],
])('the site recognises the older versions of %s', (agent, older, supported) => {
  expect([...older, ...supported].filter((version) => isOlderBrowser(agent.replaceAll('#', version)))).toEqual(older);
});

test('the manual names the supported browsers', () => {
  expect(readFileSync('docs/operate/operating.md', 'utf8')).toContain(supportedBrowsers);
});
