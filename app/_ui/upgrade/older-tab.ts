/** The script that ops/server/front/older-tabs.ts sends into a tab whose release cannot notice an upgrade itself. */
import { askToReload } from './ask-to-reload.ts';

askToReload();
