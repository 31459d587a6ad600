/** Finds a picture's type and size in its bytes. It decodes no pixels, so a hostile file costs no more than its length. */
import { parseXml, XmlElement, XmlError } from '@rgrove/parse-xml';
import { imageSize } from 'image-size';
import { type Picture, pictureBytesMax, pictureSideMax, type PictureType } from '#contract/folder/pictures.ts';
import { grouped } from '#contract/text/counted.ts';

type Size = Pick<Picture, 'width' | 'height'>;

/** A string is the reason to leave it out. */
type Measured = (Size & { type: PictureType }) | string;

const damaged = 'it is damaged or incomplete. Export it again.';

interface Raster {
  type: PictureType;
  /** Matches its first bytes, read as Latin-1. */
  start: RegExp;
  /** Some programs append data, so the mark of the end need not come last. */
  isComplete(bytes: Buffer): boolean;
}

const rasters: readonly Raster[] = [
  { type: 'image/png', start: /^\x89PNG\r\n.\n.{4}IHDR/s, isComplete: (bytes) => bytes.includes('IEND') },
  { type: 'image/jpeg', start: /^\xff\xd8\xff/, isComplete: (bytes) => bytes.includes('ffd9', 0, 'hex') },
  { type: 'image/gif', start: /^GIF8[79]a/, isComplete: (bytes) => bytes.subarray(13).includes('003b', 0, 'hex') },
  { type: 'image/webp', start: /^RIFF.{4}WEBPVP8/s, isComplete: (bytes) => bytes.readUInt32LE(4) + 8 <= bytes.length },
];

export function measurePicture(bytes: Buffer): Measured {
  // The library knows many more formats, and gets to see none of those.
  const raster = rasters.find(({ start }) => start.test(bytes.toString('latin1', 0, 16)));
  if (!raster) return measureDrawing(bytes.toString());
  const size = raster.isComplete(bytes) ? shownSize(bytes) : undefined;
  if (!size) return damaged;
  if (Math.max(size.width, size.height) > pictureSideMax)
    return `it has ${grouped(size.width)} by ${grouped(size.height)} pixels. Shrink it to at most ${grouped(pictureSideMax)} each way.`;
  return { type: raster.type, ...size };
}

function shownSize(bytes: Buffer): Size | undefined {
  try {
    const { width, height, orientation = 1 } = imageSize(bytes);
    if (!(width >= 1 && height >= 1 && Number.isFinite(width * height))) return undefined;
    // EXIF's orientations 5 to 8 turn a picture on its side.
    return orientation >= 5 ? { width: height, height: width } : { width, height };
  } catch {
    return undefined;
  }
}

/** What XML allows before its root: a declaration, a comment or a document type. */
const prologue = /\s*(?:<\?[^]*?\?>|<!--[^]*?-->|<!DOCTYPE[^>[]*(?:\[[^\]]*\]\s*)?>)/gy;
const entityDeclaration = /<!ENTITY\s+([\w:.-]+)\s+(?:"([^"]*)"|'([^']*)')/g;
const svgNamespace = 'http://www.w3.org/2000/svg';

/** What browsers give an SVG file that states no size. */
const usualSize = { width: 300, height: 150 };

/** The library looks for the root only in the first 1,000 bytes, which the root of a draw.io file alone exceeds. */
function measureDrawing(text: string): Measured {
  const head = (text.match(prologue) ?? []).join('');
  if (!/^\s*<svg[\s/>]/.test(text.slice(head.length)))
    return 'it is not a PNG, JPEG, GIF, WebP or SVG file. Export it as one.';
  // Entities that contain each other can expand a few lines into gigabytes.
  if (head.includes('<!ENTITY') && /&[^#]|&#(?:0*38|x0*26);/.test(head))
    return 'its XML entities refer to each other. Export it as plain SVG.';
  const root = parseDrawing(text, head);
  if (typeof root === 'string') return root;
  const { attributes } = root;
  if (attributes.xmlns !== svgNamespace)
    return `browsers need exactly xmlns="${svgNamespace}" in its <svg> tag. Write that.`;

  const sizing = ['width', 'height', 'viewBox'].map((name) => `${name}="${attributes[name]?.slice(0, 200) ?? '%'}"`);
  const { width, height } = shownSize(Buffer.from(`<svg ${sizing.join(' ')}>`)) ?? usualSize;
  // A drawing has no pixels of its own, so a large one shrinks without loss.
  const scale = Math.min(1, pictureSideMax / Math.max(width, height));
  const scaled = (length: number): number => Math.max(1, Math.round(length * scale));
  return { type: 'image/svg+xml', width: scaled(width), height: scaled(height) };
}

/** As strict as a browser, which shows nothing of a file with one mistake. A string is the reason to leave it out. */
function parseDrawing(text: string, head: string): XmlElement | string {
  // The parser reads no declarations, and takes an empty value for a mistake.
  const entities = new Map(
    head
      .matchAll(entityDeclaration)
      .map(([, name, quoted, singlyQuoted]) => [`&${name};`, quoted || singlyQuoted || ' ']),
  );
  let expandedLength = 0;
  function resolveUndefinedEntity(reference: string): string | undefined {
    const value = entities.get(reference);
    expandedLength += value?.length ?? 0;
    if (expandedLength > 4 * pictureBytesMax) throw new RangeError('The entities are too long.');
    return value;
  }
  try {
    // The parser would take quadratic time to replace these line ends itself.
    const root = parseXml(text.replaceAll(/\r\n?/g, '\n'), { resolveUndefinedEntity }).root!;
    return declaresPrefixes(root)
      ? root
      : 'it uses a prefix, such as xlink:, that it does not declare. Export it again.';
  } catch (error) {
    if (error instanceof XmlError)
      return `it is damaged: line ${error.line} is not valid XML. Correct it, or export it again.`;
    // The stack overflows with this error too.
    if (error instanceof RangeError)
      return 'its XML is too deep, or its entities are too long. Export it as plain SVG.';
    throw error;
  }
}

/** The parser ignores namespaces. `declared` has those of the elements so far, whether or not they are still open. */
function declaresPrefixes({ name, attributes, children }: XmlElement, declared = new Set(['xml', 'xmlns'])): boolean {
  const prefixed = [name, ...Object.keys(attributes)].map((one) => one.split(':')).filter((parts) => parts.length > 1);
  for (const [prefix, local] of prefixed) if (prefix === 'xmlns') declared.add(local!);
  return (
    prefixed.every(([prefix]) => declared.has(prefix!)) &&
    children.every((child) => !(child instanceof XmlElement) || declaresPrefixes(child, declared))
  );
}
