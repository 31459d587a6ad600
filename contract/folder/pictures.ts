/** The pictures that a kata's texts name, and their limits. Browsers load this too. */

/** A file that may name pictures. */
export type TextFile = 'prompt.md' | 'opening.md' | 'hints.md' | 'steps.md';

export type PictureType = 'image/png' | 'image/jpeg' | 'image/gif' | 'image/webp' | 'image/svg+xml';

export interface Picture {
  kind: 'picture';
  /** The SHA-256 of its bytes, in hex. */
  hash: string;
  /** What its bytes say, whatever its name. */
  type: PictureType;
  /** In pixels, as a browser shows it. */
  width: number;
  height: number;
  /** A reader who may see one of these may see the picture. */
  namedIn: readonly TextFile[];
}

export type PictureEntry =
  | Picture
  /** `reason` completes "The picture ring.png is not shown, because …", and ends with a full stop. */
  | { kind: 'left-out'; reason: string };

/** By the path that a text names, as `namedPictures` returns it. Look a path up with `Object.hasOwn`. */
export type PictureList = Readonly<Record<string, PictureEntry>>;

/** The hash finds the picture. The name is for a reader who saves it. */
export const pictureAddress = (kataSlug: string, path: string, { hash }: Pick<Picture, 'hash'>): string =>
  `/katas/${kataSlug}/pictures/${hash}/${encodeURIComponent(path.split('/').at(-1)!.toWellFormed())}`;
