/**
 * The panes' sizes and the verdict's dock. A cookie stores them, so that the server renders the right layout from the
 * start.
 */
import { z } from 'zod';
import { daySeconds } from '#contract/time-units.ts';

export const layoutCookie = 'workbench-panes';

const part = z.number().min(5).max(95);
const right = z.object({ columns: z.object({ prompt: part, code: part, verdict: part }) });
const below = z.object({
  columns: z.object({ prompt: part, code: part }),
  rows: z.object({ code: part, verdict: part }),
});
const paneLayoutSchema = z.object({ dock: z.enum(['right', 'below']), right, below });

/** Sizes are percentages of the whole. */
export type PaneLayout = z.infer<typeof paneLayoutSchema>;
export type Dock = PaneLayout['dock'];

/** At 1,440 px: 332, 700 and 408. The editor then has room for 80 columns and its scrollbar. */
export const defaultLayout: PaneLayout = {
  dock: 'right',
  right: { columns: { prompt: 23.1, code: 48.6, verdict: 28.3 } },
  below: { columns: { prompt: 27, code: 73 }, rows: { code: 60, verdict: 40 } },
};

/** The cookie is untrusted input. An invalid one gives the default layout. */
export function readLayout(cookie: string | undefined): PaneLayout {
  if (cookie === undefined) return defaultLayout;
  try {
    const parsed = paneLayoutSchema.safeParse(JSON.parse(decodeURIComponent(cookie)));
    return parsed.success ? parsed.data : defaultLayout;
  } catch {
    return defaultLayout;
  }
}

const yearSeconds = 365 * daySeconds;

/** What to assign to document.cookie. */
export const layoutCookieText = (layout: PaneLayout): string =>
  `${layoutCookie}=${encodeURIComponent(JSON.stringify(layout))}; path=/katas; max-age=${yearSeconds}; samesite=lax`;

/** Records the panes' current sizes, and keeps those of the other dock. */
export function withSizes(
  layout: PaneLayout,
  columns: Record<string, number>,
  rows: Record<string, number>,
): PaneLayout {
  const changed = layout.dock === 'right' ? { ...layout, right: { columns } } : { ...layout, below: { columns, rows } };
  const parsed = paneLayoutSchema.safeParse(changed);
  return parsed.success ? parsed.data : layout;
}
