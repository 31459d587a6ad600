// @slow
import { beforeEach, expect, it, vi } from 'vitest';
import { github, reportOf } from '#domain/publication/testing/reports.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { list, remove, show, store, undo } from './commands.ts';
import type { Terminal } from './terminal.ts';

withServerDatabase();
beforeEach(async () => void (await database().publisherText.deleteMany()));

const script: Terminal = { warn: vi.fn(), confirm: null };
const answering = (answer: boolean): Terminal => ({ ...script, confirm: () => Promise.resolve(answer) });
const imported = (words: number, terminal = script, confirmed = false) =>
  store(database(), { incident: github, report: reportOf(words), confirmed }, terminal);
const shown = () => show(database(), github.slug);

it('a script can import a short report repeatedly, and gets a warning', async () => {
  await imported(120);
  expect(await imported(120)).toMatch(/^Stored “Report”, 120 words, for GitHub/);
  expect(script.warn).toHaveBeenCalledWith(expect.stringContaining('only 120 words'));
  expect(await shown()).toBe(`${github.slug}: “Report”, 120 words\n\n${reportOf(120).text}`);
  expect(await list(database())).toMatch(/^\d{4}-\d\d-\d\d {2}github-2018-10-21 +https:\S+$/m);
});

it('a poor text replaces a good one only if the operator confirms', async () => {
  await imported(900);
  for (const terminal of [script, answering(false)]) await expect(imported(120, terminal)).rejects.toThrow('add --yes');
  expect(await shown()).toContain('900 words');
  expect(await imported(120, answering(true))).toContain('120 words');
  expect(await undo(database(), github.slug)).toBe('Restored “Report”, 900 words.');
  expect(await imported(120, script, true)).toContain('120 words');
});

it('an operator removes a stored text', async () => {
  await imported(900);
  await remove(database(), github.slug);
  await expect(shown()).rejects.toThrow('No report is stored');
});
