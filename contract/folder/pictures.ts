/** The pictures that a kata's texts name, and their limits. Browsers load this too. */

const mebibyte = 2 ** 20;

export const pictureBytesMax = 2 * mebibyte;
/** In pixels. A small file can claim a size that no browser has the memory for. */
export const pictureSideMax = 6_000;
/** In one version of a kata. In Base64 they still fit into a push, beside its texts. */
export const picturesMax = 50;
export const kataPictureBytesMax = 8 * mebibyte;
/** In all versions of a cohort's katas. Each picture counts once. */
export const cohortPictureBytesMax = 100 * mebibyte;

export const inMebibytes = (bytes: number): string => `${bytes / mebibyte} MiB`;

/** The files that may name pictures. */
export const textFiles = ['prompt.md', 'opening.md', 'hints.md', 'steps.md'] as const;
export type TextFile = (typeof textFiles)[number];

export type PictureType = 'image/png' | 'image/jpeg' | 'image/gif' | 'image/webp' | 'image/svg+xml';

export type Picture = {
  kind: 'picture';
  /** The SHA-256 of its bytes, in hex. */
  hash: string;
  /** Detected from its bytes, because its name may be wrong. */
  type: PictureType;
  /** In pixels, as a browser shows it. */
  width: number;
  height: number;
  /** A reader who may see one of these may see the picture. */
  namedIn: readonly TextFile[];
};

export type PictureEntry =
  | Picture
  /** `reason` completes "The picture ring.png is not shown, because …", and ends with a full stop. */
  | { kind: 'left-out'; reason: string };

/** By the path that a text names, as `namedPictures` returns it. Look a path up with `Object.hasOwn`. */
export type PictureList = Readonly<Record<string, PictureEntry>>;

/** Those that are not left out, with their paths. */
export const shownPictures = (list: PictureList): [path: string, picture: Picture][] =>
  Object.entries(list).filter((entry): entry is [string, Picture] => entry[1].kind === 'picture');

/** The hash finds the picture. The name is for a reader who saves it. */
export const pictureAddress = (kataSlug: string, path: string, { hash }: Pick<Picture, 'hash'>): string =>
  `/katas/${kataSlug}/pictures/${hash}/${encodeURIComponent(path.split('/').at(-1)!.toWellFormed())}`;
