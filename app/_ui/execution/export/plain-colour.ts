/** Converts a colour for old viewers. Browsers compute `rgb(…)`, `rgba(…)` and, for mixed colours, `color(srgb …)`. */
export interface PlainColour {
  /** "#1d4c8b", or the input if it is not a colour, such as `none` or `url(#hatch)`. */
  colour: string;
  opacity: number;
}

export function plainColour(computed: string): PlainColour {
  const match = /^(rgba?|color)\((?:srgb )?(.*)\)$/.exec(computed);
  if (!match) return { colour: computed, opacity: 1 };
  const scale = match[1] === 'color' ? 255 : 1;
  const [red = 0, green = 0, blue = 0, opacity = 1] = match[2]!.split(/[\s,/]+/).map(Number);
  const hex = [red, green, blue].map((part) =>
    Math.round(Math.min(255, Math.max(0, part * scale)))
      .toString(16)
      .padStart(2, '0'),
  );
  return { colour: `#${hex.join('')}`, opacity };
}
