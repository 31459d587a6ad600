import { describe, expect, it } from 'vitest';
import { defaultLayout, layoutCookieText, readLayout, withSizes } from './pane-layout.ts';

const cookieValue = (text: string) => text.slice(text.indexOf('=') + 1, text.indexOf(';'));

describe('the pane layout', () => {
  it('a layout survives a round trip through its cookie', () => {
    const layout = withSizes(defaultLayout, { prompt: 20, code: 40, verdict: 40 }, {});
    expect(readLayout(cookieValue(layoutCookieText(layout)))).toEqual(layout);
    expect(layout.right.columns.verdict).toBe(40);
  });

  it('an invalid cookie gives the default layout', () => {
    for (const cookie of [undefined, '', '%', '{}', encodeURIComponent('{"dock":"left"}'), 'null'])
      expect(readLayout(cookie)).toEqual(defaultLayout);
  });

  it('resizing the panes in one docking keeps the other docking’s sizes', () => {
    const docked = withSizes({ ...defaultLayout, dock: 'below' }, { prompt: 30, code: 70 }, { code: 50, verdict: 50 });
    expect(docked.right).toEqual(defaultLayout.right);
    expect(docked.below.rows.code).toBe(50);
  });

  it('a layout ignores sizes that belong to the other docking', () => {
    expect(withSizes(defaultLayout, { prompt: 30, code: 70 }, { code: 50, verdict: 50 })).toBe(defaultLayout);
  });
});
