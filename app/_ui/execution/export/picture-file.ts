/** Exports an execution's diagram as an SVG or PNG file. */
import { copyDrawing } from './copy-drawing.ts';
import type { ExportedExecution } from './execution-file.ts';
import { framedDrawing } from './framed-drawing.ts';
import { plainColour } from './plain-colour.ts';
import { citedSentence, storyText } from './story-text.ts';
import { type Shape, svgText } from './svg-text.ts';
import { type Look, withWholeDrawing } from './whole-drawing.tsx';

interface PictureFile {
  text: string;
  width: number;
  height: number;
}

/**
 * Pixels along the time axis: about 1,000 events. For a longer execution, the file shows the last ones up to the
 * violation.
 */
const lengthMax = 40_000;
/** Browsers leave a canvas empty if it is longer than 16,384 pixels, and the canvas has two per CSS pixel. */
const pixelsLengthMax = 7_500;

export function pictureOf(execution: ExportedExecution, look: Look, length = lengthMax): PictureFile {
  return withWholeDrawing(execution, look, length, (svg, { box, cut }) => {
    const { width, height, ...shape } = framedDrawing(copyDrawing(svg).map(unclipped), {
      box,
      title: execution.headline?.replaceAll('`', '') ?? execution.invariant ?? execution.kata,
      sentence: [citedSentence(execution), cut ? '(Only the end of the execution is shown.)' : ''].join(' ').trim(),
      description: storyText(execution),
      colours: coloursAround(svg),
      measure: measureIn(svg),
    });
    return { text: `${svgText(shape)}\n`, width, height };
  });
}

/** Turns a nested SVG into a group, because an SVG would clip long labels. */
function unclipped({ attributes, ...shape }: Shape): Shape {
  const { width: _width, height: _height, viewBox: _viewBox, ...styles } = attributes;
  return { ...shape, name: 'g', attributes: styles };
}

/** Measures a text at the caption's size. */
function measureIn(svg: SVGSVGElement): (text: string) => number {
  const context = document.createElement('canvas').getContext('2d');
  if (context) context.font = `14px ${getComputedStyle(svg).fontFamily}`;
  return (text) => context?.measureText(text).width ?? text.length * 7;
}

/** The theme's colours at the drawing's place in the page. */
function coloursAround(svg: SVGSVGElement) {
  const probe = document.createElement('i');
  svg.parentElement!.append(probe);
  const colourOf = (name: string) => {
    probe.style.color = `var(--color-${name})`;
    return plainColour(getComputedStyle(probe).color).colour;
  };
  return { background: colourOf('panel'), text: colourOf('ink'), title: colourOf('shu') };
}

/** Renders at twice the page's resolution. Returns null if the browser cannot make the image. */
export async function pixelsOf(execution: ExportedExecution, look: Look): Promise<Blob | null> {
  const { text, width, height } = pictureOf(execution, look, pixelsLengthMax);
  try {
    const image = new Image();
    // The site's policy allows images from its own origin and from `data:`, but not blobs.
    image.src = `data:image/svg+xml,${encodeURIComponent(text)}`;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = width * 2;
    canvas.height = height * 2;
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
  } catch {
    return null;
  }
}
