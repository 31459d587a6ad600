import sharp from 'sharp';
import { expect, test } from 'vitest';
import { pictureSideMax } from '#contract/folder/pictures.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { randomOf } from '#grader/sim/random.ts';
import { png, svg } from '../testing/pictures.ts';
import { measurePicture } from './measure-picture.ts';

const saved = (format: 'png' | 'jpeg' | 'gif' | 'webp') => sharp(png()).toFormat(format);
const formats = ['png', 'jpeg', 'gif', 'webp'] as const;
const samples = [...(await Promise.all(formats.map((format) => saved(format).toBuffer()))), svg()];

test.each(formats)('a %s file has its type and size', async (format) => {
  expect(measurePicture(await saved(format).toBuffer())).toEqual({ type: `image/${format}`, width: 40, height: 30 });
});

test('a photo that its camera held upright has the size that a browser shows', async () => {
  const photo = await saved('jpeg').withMetadata({ orientation: 6 }).toBuffer();
  expect(measurePicture(photo)).toMatchObject({ width: 30, height: 40 });
});

const illustrator = `<?xml version="1.0"?>
<!-- Made here. -->
<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "http://www.w3.org/Graphics/SVG/1.1/DTD/svg11.dtd" [
  <!ENTITY ns_svg "http://www.w3.org/2000/svg">
  <!ENTITY ns_ai "http://ns.adobe.com/AdobeIllustrator/10.0/">
  <!ENTITY st0 "">
]>
`;
const withEntities = '<svg xmlns="&ns_svg;" xmlns:i="&ns_ai;" width="8" height="6"><i:pgf style="&st0;"/></svg>';
const drawIo = '<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "http://www.w3.org/Graphics/SVG/1.1/DTD/svg11.dtd">';

test.each<[string, Buffer, number, number]>([
  ['in points', svg('width="30pt" height="15pt"'), 40, 20],
  ['with a view box alone', svg('width="100%" viewBox="-5 -5 80 60"'), 80, 60],
  ['without a size', svg(''), 300, 150],
  [
    'with a long root, as from draw.io',
    svg(`content="${'&lt;a>'.repeat(9999)}" width='8px' height='6px'`, '', drawIo),
    8,
    6,
  ],
  ['with Illustrator’s entities', Buffer.from(illustrator + withEntities), 8, 6],
  ['with a million Windows line ends', svg(undefined, '\r\n'.repeat(1e6)), 40, 30],
  ['with a prologue and a byte order mark', svg(undefined, '', `\uFEFF${illustrator}`), 40, 30],
  ['that claims to be huge', svg('width="1e9" height="1"'), pictureSideMax, 1],
])('an SVG file %s has a size', (_what, bytes, width, height) => {
  expect(measurePicture(bytes)).toEqual({ type: 'image/svg+xml', width, height });
});

const longEntity = `<!DOCTYPE svg [<!ENTITY a "${'a'.repeat(1e6)}">]>`;
const laughs = '<!DOCTYPE svg [<!ENTITY a "ha"><!ENTITY b "&a;&a;">]>';

test.each<[string, Buffer | string, string]>([
  ['a small file with billions of pixels', png(60_000, 60_000), 'it has 60,000 by 60,000 pixels'],
  ['no pixels', png(0, 0), 'damaged'],
  ['a page that contains a drawing', `<html>${svg().toString()}</html>`, 'not a PNG'],
  ['a script', '<script>alert(1)</script>', 'not a PNG'],
  ['another format', 'icns\0\0\0\0\0\0\0\0\0\0\0\0', 'not a PNG'],
  ['nothing', '', 'not a PNG'],
  ['a drawing that browsers take for plain XML', '<svg width="1" height="1"></svg>', 'xmlns'],
  ['a drawing with a mistyped namespace', '<svg xmlns="https://www.w3.org/2000/svg"/>', 'exactly xmlns'],
  ['a drawing with a bare ampersand', svg(undefined, '\n<text>a & b</text>'), 'line 2 is not valid XML'],
  ['a drawing with an entity from HTML', svg(undefined, '<text>b&nbsp;</text>'), 'line 1 is not valid XML'],
  ['a drawing with an unclosed tag', svg(undefined, '<g>'), 'not valid XML'],
  ['a drawing with an undeclared prefix', svg(undefined, '<use xlink:href="#a"/>'), 'does not declare'],
  ['groups that nest without end', svg(undefined, '<g>'.repeat(500_000)), 'too deep'],
  ['a long entity that is used often', svg(undefined, '&a;'.repeat(1e5), longEntity), 'entities are too long'],
  ['entities that multiply', svg(undefined, '&b;', laughs), 'entities'],
  ['comments that never end', '<!--'.repeat(500_000), 'not a PNG'],
  ['a million spaces', ' '.repeat(1e6), 'not a PNG'],
  ['a root that never ends', `<svg ${'a="b" '.repeat(300_000)}${'</svg '.repeat(9999)}`, 'damaged'],
])('%s is no picture', (_what, content, reason) => {
  expect(measurePicture(Buffer.from(content))).toContain(reason);
});

test('a picture that is cut short is left out', () => {
  for (const bytes of samples)
    for (const length of [3, 20, bytes.length - 5])
      expect(measurePicture(bytes.subarray(0, length))).toMatch(/damaged|not a PNG/);
});

test('a damaged picture gets a reason, or a size within the limit', () => {
  const random = randomOf(123);
  for (let round = 0; round < byDepth(2_000, 100_000); round++) {
    const bytes = Buffer.from(random.pick(samples));
    for (let hit = 0; hit < 3; hit++) bytes[random.below(bytes.length)] = random.pick([0, 255, random.below(256)]);
    const found = measurePicture(bytes);
    const sides = typeof found === 'string' ? [] : [found.width, found.height];
    expect(sides.filter((side) => !(Number.isInteger(side) && side >= 1 && side <= pictureSideMax))).toEqual([]);
  }
});
