/** Drives a kata's workbench as a learner would: by keyboard and visible text. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { isFull } from '#contract/testing/depth.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';

/** How long to wait for a result. Five seconds of CPU time may take a minute on a busy machine. */
const timeoutMs = 120_000;

export class Workbench {
  readonly page: Page;
  readonly prompt: Locator;
  readonly editor: Locator;
  /** The pane, with its tabs. */
  readonly verdict: Locator;

  constructor(page: Page) {
    this.page = page;
    this.prompt = page.getByRole('region', { name: 'Task', exact: true });
    this.editor = page.getByRole('region', { name: 'Editor', exact: true });
    this.verdict = page.getByRole('region', { name: 'Verdict', exact: true });
  }

  /** Opens a kata's page or one of its submissions, starts an attempt if none is open, and waits for the editor. */
  async open(path = '/katas/logical-clocks', mode: Mode = 'practice'): Promise<void> {
    await this.page.goto(path);
    await this.begin(mode);
  }

  /** The start page: how the last attempt ended, the prompt, and the form that starts the next. */
  get start(): Locator {
    return this.page.locator('main.start-page');
  }

  async begin(mode: Mode): Promise<void> {
    await this.start.or(this.editor).first().waitFor();
    if (await this.start.isVisible()) await this.press(mode);
    await this.page.locator('[data-editor=ready]').waitFor({ timeout: timeoutMs });
  }

  /** A mode or a language on the start page, even in a closed fold. */
  choice(name: string | RegExp): Locator {
    return this.start.getByRole('radio', { name, exact: true, includeHidden: true });
  }

  /** Opens the fold that holds the modes and languages on a first visit. */
  async showChoices(): Promise<void> {
    await this.start.waitFor();
    for (const fold of await this.start.locator('.start-ways:not([open]) > summary').all()) await fold.click();
  }

  async pick(name: string | RegExp): Promise<void> {
    if (await this.choice(name).isChecked()) return;
    await this.showChoices();
    await this.choice(name).check();
  }

  /** Chooses a mode and presses Start. From memory, that only opens a question. */
  async ask(mode: Mode): Promise<void> {
    const names = { practice: /^Practice/, timed: /^Timed/, 'from-memory': /^From memory/ };
    await this.pick(names[mode]);
    await this.start
      .getByRole('button', { name: /^(Start|Continue) (practice( \(no points\))?|the \d+-minute clock)$/ })
      .click();
  }

  private async press(mode: Mode): Promise<void> {
    await this.ask(mode);
    if (mode === 'from-memory')
      await this.page
        .getByRole('dialog')
        .getByRole('button', { name: /^Start, / })
        .click();
  }

  /** Waits for this save state in the bar. */
  async expectSaved(state: string): Promise<void> {
    await expect(this.page.locator(`[data-saved=${state}]`)).toBeVisible({ timeout: timeoutMs });
  }

  /** Types a line above all others. Only the full tests press each key, because the editor redraws for each. */
  async typeLine(text: string): Promise<void> {
    await this.page.keyboard.press('Control+2');
    await this.page.keyboard.press('Control+Home');
    const keys = isFull ? text.length : 1;
    await this.page.keyboard.type(text.slice(0, keys));
    if (keys < text.length) await this.page.keyboard.insertText(text.slice(keys));
    await this.page.keyboard.press('Escape');
    await this.page.keyboard.press('Enter');
  }

  async untilReady(): Promise<void> {
    await this.page.locator('[data-editor=ready]').waitFor();
  }

  /** Waits until the language service has checked the editor's current text. */
  async untilTyped(answer: RegExp | string): Promise<void> {
    await expect(this.editor.locator('[data-types=ready]')).toHaveText(answer, { timeout: timeoutMs });
  }

  /** Replaces the editor's text through the clipboard. */
  async paste(source: string): Promise<void> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await this.page.evaluate((text) => navigator.clipboard.writeText(text), source);
    await this.page.keyboard.press('Control+2');
    await this.page.keyboard.press('Control+A');
    await this.page.keyboard.press('Control+V');
    await this.expectCaretAfter(source);
  }

  /** Replaces the editor's text as a phone's keyboard enters it, for attempts in which paste is off. */
  async type(source: string): Promise<void> {
    await this.page.keyboard.press('Control+2');
    await this.page.keyboard.press('Control+A');
    await this.page.keyboard.insertText(source);
    await this.expectCaretAfter(source);
  }

  private async expectCaretAfter(source: string): Promise<void> {
    const lines = source.split(/\r\n|\r|\n/);
    await this.expectCaret(lines.length, lines.at(-1)!.length + 1);
  }

  /** Leaves practice open, and goes to the kata's page, where `begin` continues it or starts a clock. */
  async toAbout(): Promise<void> {
    await this.page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link').click();
    await this.start.waitFor();
  }

  /** Ends a timed attempt that has no pass. */
  async end(): Promise<void> {
    await this.page.getByRole('banner').getByRole('button', { name: 'End', exact: true }).click();
    await this.page
      .getByRole('dialog')
      .getByRole('button', { name: /^(Submit and end|End anyway)$/ })
      .click();
    await expect(this.start).toContainText(/You ended the attempt|Ended without a submission/);
  }

  /** Finishes an attempt that has passed, which leads to the page after a pass. */
  async endPassed(): Promise<void> {
    await expect(this.verdict.locator('[data-result=passed]')).toBeVisible();
    await this.page.getByRole('banner').getByRole('button', { name: 'Finish' }).click();
    await expect(this.page.getByRole('heading', { level: 1 })).toHaveText(/, passed$/);
  }

  async choose(language: Language): Promise<void> {
    await this.editor.getByRole('combobox', { name: 'Language' }).selectOption(language);
    // The editor takes no keys until the language has arrived.
    await expect(this.editor.getByText(/^Loading \w+…$/)).toBeHidden();
  }

  async expectCaret(line: number, column: number): Promise<void> {
    await expect(this.editor).toContainText(`Ln ${line}, Col ${column}`);
  }

  /** The text in the editor's lines in view. */
  get text(): Locator {
    return this.editor.locator('.view-lines');
  }

  /** Submits the editor's text by keyboard. */
  async submit(): Promise<void> {
    await this.page.keyboard.press('Control+Enter');
  }

  async expectVerdict(kind: Verdict['kind']): Promise<Locator> {
    const verdict = this.verdict.locator('[data-verdict]');
    await expect(verdict).toHaveAttribute('data-verdict', kind, { timeout: timeoutMs });
    return verdict;
  }

  async expectRun(kind: RunReport['kind']): Promise<Locator> {
    const report = this.verdict.locator('[data-run]');
    await expect(report).toHaveAttribute('data-run', kind, { timeout: timeoutMs });
    return report;
  }

  /** Replaces the source, submits it, and waits for a verdict of this kind. */
  async judge(source: string, kind: Verdict['kind']): Promise<Locator> {
    await this.paste(source);
    await this.submit();
    return this.expectVerdict(kind);
  }
}
