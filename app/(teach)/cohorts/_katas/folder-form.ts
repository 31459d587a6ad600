/** Chooses what to send of a folder. Only the site parses the texts, so this sends each file that they may name. */
import { fileBytesMax, namedFiles, programFolders, programsMax } from '#contract/folder/files.ts';
import { matchNames } from '#contract/folder/pick-files.ts';
import { kataPictureBytesMax, pictureBytesMax } from '#contract/folder/pictures.ts';
import { listOtherFiles, otherFilesField } from '#contract/folder/upload.ts';

/** More than a kata's pictures may have, because a text may mention other files too. The request's limit has room for it. */
const mentionedBytesMax = kataPictureBytesMax + pictureBytesMax;
const mentionedMax = 500;
const textsMax = namedFiles.length + programFolders.length * programsMax;

/** Letters and digits alone, so that neither escapes nor an encoding can hide a name in a text. */
const bare = (text: string): string =>
  text
    .normalize()
    .toLowerCase()
    .replaceAll('\0', '')
    .replace(/%[\da-f]{2}|&#?\w+;|[^a-z\d]/g, '');

const looksLikePicture = (path: string): boolean => /\.(png|jpe?g|gif|webp|svg)$/i.test(path);

/** `files` are by their paths within the folder. The site says what is too large or too many, from their list. */
export async function folderForm(files: ReadonlyMap<string, File>): Promise<FormData> {
  const texts = new Set(matchNames([...files.keys()]).values());
  const sent = new Map(
    [...files].filter(([path, { size }]) => texts.has(path) && size <= fileBytesMax).slice(0, textsMax),
  );
  const markdown = [...sent].filter(([path]) => /\.md$/i.test(path)).map(([, file]) => file.text());
  const prose = bare((await Promise.all(markdown)).join('\n'));
  const mentioned = new Set([...files.keys()].filter((path) => !texts.has(path) && prose.includes(bare(path))));

  let room = mentionedBytesMax;
  const picturesFirst = [...mentioned].sort((one, other) => +looksLikePicture(other) - +looksLikePicture(one));
  for (const path of picturesFirst.slice(0, mentionedMax)) {
    const file = files.get(path)!;
    if (file.size > Math.min(pictureBytesMax, room)) continue;
    room -= file.size;
    sent.set(path, file);
  }

  const form = new FormData();
  for (const [path, file] of sent) form.set(path, file);
  const others = [...files].flatMap(([path, { size }]) => (sent.has(path) ? [] : { path, bytes: size }));
  form.set(
    otherFilesField,
    JSON.stringify(listOtherFiles(others, ({ path }) => texts.has(path) || mentioned.has(path))),
  );
  return form;
}
