import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { PointedAt } from './pointed-at.tsx';

it('asks a finger to tap, and only a mouse to point', () => {
  const markup = renderToStaticMarkup(
    <PointedAt trace={{ nodes: 1, events: [] }} pointed={null} relations={undefined} />,
  );
  expect(markup).toMatch(/pointer-coarse:hidden">Point at<.*pointer-coarse:inline">Tap</);
});
