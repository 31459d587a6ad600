/** A kata whose author writes in Hebrew. @slow */
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { expectAccessible, takeScreenshots } from './harness/browser/looks.ts';
import { removeAccount } from './harness/data/account.ts';
import { makeCohort, removeCohorts } from './harness/data/cohort.ts';
import { Workbench } from './harness/pages/workbench.ts';
import { expect, test } from './harness/test.ts';

const rules = {
  counted: {
    title: '`read` מחזירה את הסכום של כל פעולות add, תוך 3 שניות!',
    headline: '\u200fפעולת add אבדה (שוב)!',
    explanation: 'תשובה היא הבטחה, ולכן `read` לא תחזיר `null` גם אחרי 2 קריסות.',
  },
  lenient: { title: 'כל צומת עונה', explanation: 'אין צורך בצומת אחר.', goal: 'מהיר פי 2!' },
};

const suite = `import { defineSuite, say } from 'quorum-dojo/kit';

export default defineSuite({
  request: () => ({ operation: 'read' }),
  always: { lenient: () => undefined },
  eventually: {
    counted: ({ replies: [one] }) => one && say\`צומת \${one.node} ענה \${one.value} \${one},\u200f אבל הסכום הוא 0.\`,
  },
});`;

const wrong = `export class Node {
  constructor(private environment: any) {}
  add() {}
  read(request: number) { this.environment.reply(request, 7); }
  receive() {}
}`;

test.afterEach(async ({ database, account, other }) => {
  for (const person of [other, account]) await removeAccount(database, person);
  await removeCohorts(database);
});

test('a verdict runs from right to left where its author’s words do', async ({
  signedIn: page,
  account,
  other,
  database,
}) => {
  const described = { title: 'מונה משוכפל 2', summary: 'ספרו בכל צומת.', faults: [], rules };
  const folder = zebraFolder(described, { 'suite.ts': suite });
  const slug = await addOwnKata(database, await makeCohort(database, account, other), folder);
  const workbench = new Workbench(page);
  await workbench.open(`/katas/${slug}`);
  await workbench.type(wrong);
  await workbench.submit();
  const verdict = await workbench.expectVerdict('failed');
  await takeScreenshots(page, 'right-to-left', expectAccessible);
  await expect(verdict).not.toContainText('⟨U+');
  for (const words of ['אבדה', 'מחזירה', 'הבטחה'])
    await expect(verdict.locator('bdi', { hasText: words }).first()).toHaveCSS('direction', 'rtl');
  await expect(verdict.locator('.two-way')).toContainText('אבל הסכום הוא 0.');
});
