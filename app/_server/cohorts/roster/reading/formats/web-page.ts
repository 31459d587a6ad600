/** Reads the tables of a web page, which is what many student systems hand out as an .xls file. */
import { type DefaultTreeAdapterTypes as Html, parse } from 'parse5';
import { columnsMax } from '#contract/roster/row.ts';
import { gridOf, type NamedGrid, withLink } from '../table/grid.ts';

/** Tables that begin with the same row are one, because a report repeats its headings for each page or section. */
export function readWebPage(text: string): NamedGrid[] {
  const tables = descendants(parse(text), () => true).filter(({ tagName }) => tagName === 'table');
  const alike = Map.groupBy(tables.map(rowsOf), (rows) => JSON.stringify(rows[0]));
  return [...alike.values()].map((parts, index) => ({
    name: `Table ${index + 1}`,
    hidden: false,
    ...gridOf(parts.flat()),
  }));
}

const children = (node: Html.ParentNode): Html.Element[] => node.childNodes.filter((child) => 'tagName' in child);

const descendants = (node: Html.ParentNode, enters: (element: Html.Element) => boolean): Html.Element[] =>
  children(node).flatMap((child) => [child, ...(enters(child) ? descendants(child, enters) : [])]);

/** A table within a cell is read on its own: the outer one only lays out the page. */
const isOwn = ({ tagName }: Html.Element): boolean => !['table', 'script', 'style'].includes(tagName);

const attribute = ({ attrs }: Html.Element, name: string): string =>
  attrs.find((one) => one.name === name)?.value ?? '';

/** As in a workbook, a merged cell has its text at the top left. A value that spans rows holds for each of them. */
function rowsOf(table: Html.Element): string[][] {
  const spanned: { text: string; until: number }[] = [];
  const lines = descendants(table, isOwn).filter(({ tagName }) => tagName === 'tr');
  return lines.map((line, index) => {
    const row: string[] = [];
    const skipSpanned = () => {
      while ((spanned[row.length]?.until ?? 0) > index) row.push(spanned[row.length]!.text);
    };
    for (const cell of children(line).filter(({ tagName }) => tagName === 'td' || tagName === 'th')) {
      skipSpanned();
      const span = (name: string) => Math.max(1, Number.parseInt(attribute(cell, name), 10) || 1);
      const texts = [cellText(cell), ...Array<string>(Math.min(span('colspan'), columnsMax) - 1).fill('')];
      for (const text of texts.slice(0, columnsMax - row.length)) {
        spanned[row.length] = { text: cell.tagName === 'td' ? text : '', until: index + span('rowspan') };
        row.push(text);
      }
    }
    skipSpanned();
    return row;
  });
}

function cellText(cell: Html.Element): string {
  const link = descendants(cell, isOwn).find((element) => /^\s*mailto:/i.test(attribute(element, 'href')));
  return withLink(textOf(cell).trim(), link ? attribute(link, 'href') : '');
}

function textOf(node: Html.ChildNode): string {
  if ('value' in node) return node.value;
  if (!('tagName' in node) || !isOwn(node)) return '';
  const inner = node.childNodes.map(textOf).join('');
  return ['br', 'p', 'div', 'li'].includes(node.tagName) ? ` ${inner} ` : inner;
}
