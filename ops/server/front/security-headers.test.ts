import { expect, test } from 'vitest';
import { contentSecurityPolicy, runnerPolicy, securityHeaders, webAssemblyPolicy } from './security-headers.ts';

test('a page may run only the site’s scripts and those with its nonce', () => {
  const policy = contentSecurityPolicy('abc', false);
  expect(policy).toContain(`script-src 'self' 'nonce-abc';`);
  expect(policy).not.toMatch(/https?:|\*|unsafe-eval/);
});

test('an answer that is not a page has the same policy without a nonce', () => {
  const policy = securityHeaders({ publicUrl: 'http://dojo' }, false).get('Content-Security-Policy');
  expect(policy).toBe(contentSecurityPolicy('abc', false).replace(` 'nonce-abc'`, ''));
});

test('only Ruff’s worker may compile WebAssembly', () => {
  expect(webAssemblyPolicy('/_next/static/editor/ruff.worker-AB12.js')).toContain(`'wasm-unsafe-eval'`);
  for (const path of ['/', '/_next/static/editor/pyright.worker-AB12.js']) expect(webAssemblyPolicy(path)).toBeNull();
});

test('only the runner’s frame gets the runner’s policy, which sandboxes it', () => {
  expect(runnerPolicy('/_next/static/editor/frame-AB12.html')).toMatch(/^sandbox allow-scripts; default-src 'none';/);
  for (const path of ['/', '/_next/static/editor/runner-AB12.js', '/katas/_next/static/editor/frame.html'])
    expect(runnerPolicy(path)).toBeNull();
});

test('the site demands HTTPS from browsers only if its address uses it', () => {
  const binding = (publicUrl: string) => securityHeaders({ publicUrl }, false).get('Strict-Transport-Security');
  expect([binding('https://dojo'), binding('http://dojo')]).toEqual(['max-age=31536000', undefined]);
});
