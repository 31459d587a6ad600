import { visibleText } from '#content/words/visible-text.ts';
import type { RoomRow } from '#server/summaries/room/select-room.ts';

/** An address tells namesakes apart. */
export const nameOf = ({ name, email }: RoomRow): string => visibleText(email === null ? name : `${name} (${email})`);

export const LearnerName = ({ row }: { row: RoomRow }) => <bdi>{nameOf(row)}</bdi>;
