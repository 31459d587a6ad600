/** Renders a page of the manual from its Markdown. Server only. */
import type { ReactElement } from 'react';
import ReactMarkdown, { type Components } from 'react-markdown';
import remarkGfm from 'remark-gfm';
import { picturesIn, readPicture, type Guide } from '#server/entrances/help/manual.ts';
import { Link } from '#ui/controls/link.tsx';
import { htmlText } from '#content/kata-text/allowed-html.ts';
import { untranslated } from '#ui/text/untranslated.tsx';
import { anchorOf, downloadTarget, linkTarget } from './addresses.ts';

const components: Components = {
  ...untranslated,
  h2: ({ node, children }) => (
    <h2 id={anchorOf(htmlText(node!))} className="text-17">
      {children}
    </h2>
  ),
  h3: ({ node, children }) => <h3 id={anchorOf(htmlText(node!))}>{children}</h3>,
  // On a phone a wide table scrolls, so that no name breaks in the middle.
  table: ({ children }) => (
    <div tabIndex={0} className="overflow-x-auto">
      <table>{children}</table>
    </div>
  ),
  a: ({ href = '', children }) => {
    const file = downloadTarget(href);
    if (file !== undefined)
      return (
        <a href={file} download>
          {children}
        </a>
      );
    return <Link href={linkTarget(href)}>{children}</Link>;
  },
};

export async function renderGuide(guide: Guide, { withPictures = true } = {}): Promise<ReactElement> {
  const pictures = await Promise.all(picturesIn(guide).map(readPicture));
  const img: Components['img'] = ({ src, alt }) => {
    if (!withPictures) return null;
    const picture = pictures.find(({ file }) => src === `../pictures/${file}`);
    if (picture === undefined) return alt;
    const { file, width, height } = picture;
    const address = `/help/${guide.name}/${file}`;
    // The link shows it at full size.
    return (
      <a href={address} className="block w-fit">
        <img
          src={address}
          alt={alt}
          width={width}
          height={height}
          loading="lazy"
          className="rounded-2 border border-line"
        />
      </a>
    );
  };
  return ReactMarkdown({ children: guide.markdown, remarkPlugins: [remarkGfm], components: { ...components, img } });
}
