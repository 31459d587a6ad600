'use client';
/**
 * Light, dark or system. The choice applies at once, and a cookie keeps it so that the next page arrives in the right
 * scheme.
 */
import { useState } from 'react';
import { type Theme, themeCookie, themes } from './theme.ts';

const names: Record<Theme, string> = { system: 'System', light: 'Light', dark: 'Dark' };
const yearSeconds = 31_536_000;

export function ThemeChoice({ current }: { current: Theme }) {
  const [theme, setTheme] = useState(current);
  const choose = (next: Theme) => {
    setTheme(next);
    document.cookie = `${themeCookie}=${next}; path=/; max-age=${yearSeconds}; samesite=lax`;
    if (next === 'system') delete document.documentElement.dataset.theme;
    else document.documentElement.dataset.theme = next;
  };
  return (
    <fieldset>
      <legend className="sr-only">Theme</legend>
      <div className="segmented">
        {themes.map((one) => (
          <label key={one}>
            <input type="radio" name="theme" className="sr-only" checked={theme === one} onChange={() => choose(one)} />
            {names[one]}
          </label>
        ))}
      </div>
      <p className="hint">Saved in this browser.</p>
    </fieldset>
  );
}
