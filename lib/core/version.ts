import { version } from '@/package.json';

/** Deck's own version. */
export const deckVersion: string = version;
