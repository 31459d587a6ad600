/**
 * Copies a drawing from the page into a self-contained one: each relevant style becomes an attribute with its computed
 * value. The copy has no variables, classes or scripts, and needs no font that the reader may lack.
 */
import { plainColour } from './plain-colour.ts';
import type { Shape } from './svg-text.ts';

/** The elements to copy. */
const names = new Set(['svg', 'g', 'path', 'rect', 'circle', 'text', 'tspan', 'pattern', 'clipPath']);

/** The geometry attributes to copy. `class`, `style` and other page-only attributes stay behind. */
const geometry = new Set(
  'id d x y dx dy cx cy r rx width height transform viewBox patternUnits patternTransform'.split(' '),
);

/** Inherited presentation attributes, with their initial values. */
const inherited: Readonly<Record<string, string>> = {
  fill: '#000000',
  'fill-opacity': '1',
  stroke: 'none',
  'stroke-opacity': '1',
  'stroke-width': '1',
  'stroke-dasharray': 'none',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'font-family': '',
  'font-size': '',
  'font-weight': '400',
  'font-style': 'normal',
  'text-anchor': 'start',
};
const own: Readonly<Record<string, string>> = { opacity: '1', 'clip-path': 'none' };

type Styles = Readonly<Record<string, string>>;

export function copyDrawing(element: Element, around: Styles = inherited): Shape[] {
  const computed = getComputedStyle(element);
  if (!names.has(element.localName) || isUnseen(element, computed)) return [];
  const styles = stylesOf(computed);
  const said = Object.entries(styles).filter(
    ([name, value]) => value !== (inherited[name] === undefined ? own : around)[name],
  );
  const shape: Shape = {
    name: element.localName,
    attributes: { ...geometryOf(element), ...widthOf(element), ...Object.fromEntries(said) },
    children: [...element.childNodes].flatMap((child) => copyChild(child, styles)),
  };
  const hasHalo = element.localName === 'text' && computed.paintOrder.startsWith('stroke') && styles.stroke !== 'none';
  return hasHalo ? withHalo(shape, styles.stroke!) : [shape];
}

function copyChild(child: ChildNode, styles: Styles): (Shape | string)[] {
  if (child instanceof Element) return copyDrawing(child, styles);
  return child instanceof Text && child.parentElement instanceof SVGTextContentElement ? [child.data] : [];
}

/** Includes invisible pointer targets. */
const isUnseen = (element: Element, { display, opacity, fill, stroke }: CSSStyleDeclaration): boolean =>
  display === 'none' || opacity === '0' || (element.children.length === 0 && isClear(fill) && isClear(stroke));

const isClear = (paint: string): boolean => paint === 'none' || plainColour(paint).opacity === 0;

function stylesOf(computed: CSSStyleDeclaration): Styles {
  const styles: Record<string, string> = {};
  for (const name of [...Object.keys(inherited), ...Object.keys(own)])
    styles[name] = computed
      .getPropertyValue(name)
      .replace(/(\d)px/g, '$1')
      .replace(/^url\("(.*)"\)$/, 'url($1)');
  for (const paint of ['fill', 'stroke']) {
    const { colour, opacity } = plainColour(styles[paint]!);
    styles[paint] = colour;
    styles[`${paint}-opacity`] = String(Number(styles[`${paint}-opacity`]) * opacity);
  }
  return { ...styles, 'font-family': systemFont(styles['font-family']!) };
}

/** The file does not embed the page's fonts. These come close on any system. */
const systemFont = (family: string): string =>
  /mono/i.test(family)
    ? "'JetBrains Mono', ui-monospace, Menlo, Consolas, 'Liberation Mono', monospace"
    : "'IBM Plex Sans', system-ui, 'Segoe UI', Arial, 'Liberation Sans', sans-serif";

const geometryOf = (element: Element): Record<string, string> =>
  Object.fromEntries(
    [...element.attributes].filter(({ name }) => geometry.has(name)).map(({ name, value }) => [name, value]),
  );

/** Another font must not push a label into its neighbour: the text keeps the width that it has in the page. */
function widthOf(element: Element): Record<string, string> {
  if (!(element instanceof SVGTextContentElement) || element.children.length > 0) return {};
  const width = element.getComputedTextLength();
  return width > 0 ? { textLength: width.toFixed(1), lengthAdjust: 'spacingAndGlyphs' } : {};
}

/** Many viewers ignore `paint-order`, which puts a text's outline behind it, so the outline becomes a separate text. */
const withHalo = (text: Shape, outline: string): Shape[] => [
  repainted(text, { fill: outline, 'aria-hidden': 'true' }, ['fill']),
  repainted(text, { stroke: 'none' }, ['stroke', 'stroke-width', 'stroke-linejoin']),
];

/** Applies `paint` to `text`, and removes the attributes in `without` from it and its children. */
function repainted(text: Shape, paint: Record<string, string>, without: readonly string[]): Shape {
  const attributes = Object.entries(text.attributes).filter(([name]) => !without.includes(name));
  const children = text.children.map((child) => (typeof child === 'string' ? child : repainted(child, {}, without)));
  return { ...text, attributes: { ...Object.fromEntries(attributes), ...paint }, children };
}
