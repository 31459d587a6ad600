/** Drives a cohort's Course page as an instructor would. */
import { expect, type Locator, type Page } from '@playwright/test';

/** By label, in the order of typing. A boolean is a tick, and a date may have a time: `2027-02-12T10:30`. */
type Fields = Readonly<Record<string, string | boolean>>;

export class CoursePage {
  readonly page: Page;
  /** The open assignment's dialog. */
  readonly form: Locator;

  constructor(page: Page) {
    this.page = page;
    this.form = page.getByRole('dialog', { name: /^(Add|Edit) assignment$/ });
  }

  row(assignment: string): Locator {
    return this.page.locator(`li[data-assignment="${assignment}"]`);
  }

  field(label: string): Locator {
    return this.form.getByLabel(label, { exact: true });
  }

  async add(kata: string, fields: Fields): Promise<void> {
    await this.page.getByRole('button', { name: 'Add assignment' }).click();
    await this.field('Kata').selectOption(kata);
    await this.fill(fields);
    await this.save('Added the assignment.');
  }

  async edit(assignment: string, fields: Fields = {}): Promise<void> {
    await this.row(assignment).getByRole('button', { name: 'Edit' }).click();
    await this.fill(fields);
  }

  async fill(fields: Fields): Promise<void> {
    for (const [label, value] of Object.entries(fields)) {
      if (label === 'Against the clock') await this.unfold();
      if (typeof value === 'boolean') await this.field(label).setChecked(value);
      else if (/^[\d-]{10}T/.test(value))
        await this.fill({ [label]: value.slice(0, 10), [`${label} at`]: value.slice(11) });
      else await this.field(label).fill(value);
    }
  }

  /** Shows the folded terms. */
  async unfold(): Promise<void> {
    await this.form.getByText(/^Work counts/).click();
  }

  async submit(): Promise<void> {
    await this.form.getByRole('button', { name: 'Save assignment' }).click();
  }

  async save(message = 'Saved.'): Promise<void> {
    await this.submit();
    await expect(this.page.getByText(message, { exact: true })).toBeVisible();
  }
}
