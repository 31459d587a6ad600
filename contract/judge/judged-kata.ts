import type { Description } from '../folder/description.ts';
import type { FolderCheck } from '../folder/steps.ts';
import type { Language } from '../language/languages.ts';
import type { Wording } from '../language/vocabulary.ts';

/** What the judge needs to know of a kata. */
export interface JudgedKata {
  slug: string;
  /** The most schedules that a pass plays, unless a request names a number. */
  schedules: number;
  /** The absolute path of the module that default-exports its `Suite`. */
  suiteFile: string;
  /** The absolute path of the module that default-exports its `StaticChecks`, if it has any. */
  staticFile?: string;
  /** Like `suiteFile`, for each part that can be judged alone, by the part's name. */
  parts?: Readonly<Record<string, string>>;
  /** The absolute path of the module that default-exports its `Facade`. Every language but JavaScript needs it. */
  facadeFile?: string;
  /** Set for a kata in a folder. `suiteFile` and `facadeFile` then default-export functions of its description. */
  folder?: FolderKata;
  python?: PythonKata;
  go?: GoKata;
  /** How each language words a result. */
  wordings?: Partial<Record<Language, Wording | undefined>>;
}

/** What a folder's author gives the judge. */
export interface FolderKata {
  description: Description;
  /** The text of its suite.ts, which is as hostile as a submission. */
  suite: string;
  /** From its steps.md, if it has one. */
  checks?: readonly FolderCheck[] | undefined;
  /** The ids of rules that a regrade leaves out. */
  excluded?: readonly string[] | undefined;
  /** The absolute path of the module that runs such a suite, inside the suite's own isolate. */
  kitFile: string;
}

/** A kata's side of the Python engine. The paths are absolute. */
export interface PythonKata {
  /** The name by which a learner imports the contract. */
  module: string;
  /** The text of its contract. */
  stub: string;
  driverFile: string;
  /** Set if many katas share this image. A learner then imports `module` by another name, and the driver gets `binding`. */
  own?: { module: string; binding: string };
}

/** A kata's side of the Go engine. The paths are absolute. */
export interface GoKata {
  /** The contract's package, which a learner imports as `dojo/NAME`. */
  name: string;
  /** The contract's text. Absent if many katas share this driver. */
  contract?: string;
  /**
   * What such a kata compiles with each submission: the text of its contract, which a learner imports as `dojo/NAME`,
   * and the main package's declarations that take the learner's in the driver's place.
   */
  own?: { name: string; contract: string; binding: string };
  driverFolder: string;
  /** The code that the drivers of its family share, which they import as `dojo/families/NAME`. */
  family?: { name: string; folder: string };
  /** How Go declares each of the suite's exports: `func Start(env raft.Env) raft.Node`. */
  exports: Readonly<Record<string, string>>;
}

/** A part is judged as a kata of its own, with no static checks. Throws a RangeError if the kata lacks it. */
export function narrowedTo(part: string | undefined, kata: JudgedKata): JudgedKata {
  if (part === undefined) return kata;
  const suiteFile = new Map(Object.entries(kata.parts ?? {})).get(part);
  if (suiteFile === undefined) throw new RangeError(`${kata.slug} has no part ${JSON.stringify(part)} to judge`);
  const { staticFile: _, ...whole } = kata;
  return { ...whole, suiteFile };
}
