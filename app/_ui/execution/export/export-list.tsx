'use client';
/** The export formats of an execution: a diagram, text, JSON, and a log for ShiViz. */
import { Copy } from 'lucide-react';
import { copyText } from '#ui/browser/copy-text.ts';
import { panelItem } from '#ui/controls/disclosure.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { type ExportedExecution, writeExecution } from './execution-file.ts';
import { pictureOf, pixelsOf } from './picture-file.ts';
import { fileName, saveFile } from './save-file.ts';
import { writeShiviz } from './shiviz.ts';
import { storyText } from './story-text.ts';
import type { Look } from './whole-drawing.tsx';

export type ExportOutcome = 'Saved' | 'Copied' | 'Not saved' | 'Not copied';

export interface Exported {
  execution: ExportedExecution;
  /** The viewer's current look. */
  look: Look;
  /** The file name, without its extension. */
  name: string;
}

export function ExportList({ execution, look, name, onDone }: Exported & { onDone(outcome: ExportOutcome): void }) {
  const save = (ending: string, content: Blob | string | null, type?: string) => {
    if (content !== null) saveFile(fileName(name, ending), content, type);
    onDone(content === null ? 'Not saved' : 'Saved');
  };
  const copy = async (text: string) => onDone((await copyText(text)) ? 'Copied' : 'Not copied');
  const files = [
    { title: 'Diagram', type: 'SVG', save: () => save('svg', pictureOf(execution, look).text, 'image/svg+xml') },
    { title: 'Diagram', type: 'PNG', save: () => void pixelsOf(execution, look).then((pixels) => save('png', pixels)) },
    { title: 'Story', type: 'text', text: () => storyText(execution), save: () => save('txt', storyText(execution)) },
    {
      title: 'Execution',
      type: 'JSON',
      text: () => writeExecution(execution),
      save: () => save('json', writeExecution(execution), 'application/json'),
    },
    { title: 'Log', type: 'ShiViz', save: () => save('log', writeShiviz(execution)) },
  ];
  return (
    <ul>
      {files.map(({ title, type, text, save }) => (
        <li key={type} className="flex">
          <button type="button" className={panelItem} onClick={save}>
            {title}
            <span className="ml-auto text-12 text-ink-3">{type}</span>
          </button>
          {text && (
            <button
              type="button"
              className={`${panelItem} w-auto!`}
              aria-label={`Copy as ${type}`}
              title={`Copy as ${type}`}
              onClick={() => void copy(text())}
            >
              <Copy {...smallIcon} />
            </button>
          )}
        </li>
      ))}
    </ul>
  );
}
