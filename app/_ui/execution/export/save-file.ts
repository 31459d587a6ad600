/** Names and downloads a file that the browser made. */
import { minuteMs } from '#contract/time-units.ts';

export function saveFile(name: string, content: Blob | string, type = 'text/plain'): void {
  // The charset stops editors from guessing another encoding.
  const blob = typeof content === 'string' ? new Blob([content], { type: `${type};charset=utf-8` }) : content;
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  // Some browsers only begin to read after the click.
  setTimeout(() => URL.revokeObjectURL(link.href), minuteMs);
}

const lengthMax = 100;

/** Makes a file name that every system accepts from any `title`: "raft-election-single-leader-per-term.svg". */
export function fileName(title: string, ending: string): string {
  const words = title
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\p{M}/gu, '')
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, lengthMax)
    .replace(/^-|-$/g, '');
  return `${words || 'execution'}.${ending}`;
}
