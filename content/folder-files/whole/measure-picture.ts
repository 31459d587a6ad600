/** Finds a picture's type and size in its bytes. It decodes nothing, so a hostile file costs no more than its length. */
import { imageSize } from 'image-size';
import { type Picture, pictureSideMax, type PictureType } from '#contract/folder/pictures.ts';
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
const attribute = /\s+([\w:.-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/gy;

/** What browsers give an SVG file that states no size. */
const usualSize = { width: 300, height: 150 };

/** The library looks for the root only in the first 1,000 bytes, which the root of a draw.io file alone exceeds. */
function measureDrawing(text: string): Measured {
  const head = (text.match(prologue) ?? []).join('');
  const root = text.slice(head.length).trimStart();
  if (!/^<svg[\s/>]/.test(root)) return 'it is not a PNG, JPEG, GIF, WebP or SVG file. Export it as one.';
  if (!/<\/svg\s*>/.test(root) && !root.trimEnd().endsWith('/>')) return damaged;
  // Entities that contain each other can expand a few lines into gigabytes.
  if (head.includes('<!ENTITY') && /&[^#]|&#(?:0*38|x0*26);/.test(head))
    return 'its XML entities refer to each other. Export it as plain SVG.';
  const attributes = new Map(
    root
      .slice('<svg'.length)
      .matchAll(attribute)
      .map(([, name, quoted, singlyQuoted]) => [name!, quoted ?? singlyQuoted!]),
  );
  if (!attributes.has('xmlns')) return 'browsers need xmlns="http://www.w3.org/2000/svg" in its <svg> tag. Add that.';

  const sizing = ['width', 'height', 'viewBox'].map(
    (name) => `${name}="${attributes.get(name)?.slice(0, 200) ?? '%'}"`,
  );
  const { width, height } = shownSize(Buffer.from(`<svg ${sizing.join(' ')}>`)) ?? usualSize;
  // A drawing has no pixels of its own, so a large one shrinks without loss.
  const scale = Math.min(1, pictureSideMax / Math.max(width, height));
  const scaled = (length: number): number => Math.max(1, Math.round(length * scale));
  return { type: 'image/svg+xml', width: scaled(width), height: scaled(height) };
}
