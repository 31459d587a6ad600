import { expect, it } from 'vitest';
import { ownPath, signInPath } from './own-path.ts';

it.each(['/katas/logical-clocks', '/settings?tab=password#end', '/'])('sign-in may lead to %s on this site', (path) => {
  expect(ownPath(path)).toBe(path);
});

it.each([
  'https://evil.example/',
  '//evil.example',
  '/\\evil.example',
  '/\t/evil.example',
  '/\n/evil.example',
  '/..//evil.example',
  '/.//evil.example',
  '\\\\evil.example',
  'javascript:alert(1)',
  '',
  null,
  undefined,
])('sign-in never redirects to %j', (path) => {
  expect(ownPath(path)).toBe('/');
});

it('sign-in returns to the page that the visitor asked for', () => {
  expect(signInPath('/katas/a?b=c&d')).toBe('/sign-in?to=%2Fkatas%2Fa%3Fb%3Dc%26d');
  expect(signInPath(null)).toBe('/sign-in');
});
