import 'server-only';
import { sha256 } from '@/lib/core/hashes/sha256';
import { singleton } from '@/lib/core/singleton';
import { newestRevisions } from './store';

/** Texts shown to users are cached, so that a later edit can be merged even if no revision has its base text. */
const MAX_SHOWN = 400;
const REVISIONS_SEARCHED = 200;

const shown = () => singleton('config-shown-texts', () => new Map<string, string>());

/** Caches a text that a user may be editing. Returns its hash. */
export function rememberText(text: string): string {
  const hash = sha256(text);
  const texts = shown();
  texts.delete(hash);
  texts.set(hash, text);
  for (const oldest of texts.keys()) {
    if (texts.size <= MAX_SHOWN) break;
    texts.delete(oldest);
  }
  return hash;
}

/** Returns the text that had this hash: shown since Deck started, or in one of the last 200 revisions. */
export async function textByHash(clusterId: string, key: string, hash: string): Promise<string | undefined> {
  const found = shown().get(hash);
  if (found !== undefined) return found;
  for (const { documents } of await newestRevisions(clusterId, REVISIONS_SEARCHED)) {
    const document = documents.find((each) => each.key === key);
    if (document && sha256(document.text) === hash) return document.text;
  }
  return undefined;
}

/** Returns the newest revision that gave a config file this text, or undefined if it was changed outside Deck. */
export async function whoWrote(
  clusterId: string,
  key: string,
  text: string,
): Promise<{ author: string; revision: number; at: string } | undefined> {
  const all = await newestRevisions(clusterId, REVISIONS_SEARCHED);
  const at = all.findIndex(({ documents }) => documents.find((each) => each.key === key)?.text === text);
  if (at === -1) return undefined;
  // Of consecutive revisions with this text, the oldest one made the change.
  let first = all[at];
  for (const revision of all.slice(at + 1)) {
    if (revision.documents.find((each) => each.key === key)?.text !== text) break;
    first = revision;
  }
  if (!first) return undefined;
  return {
    author: first.author,
    revision: first.number,
    at: (first.appliedAt ?? first.createdAt).toISOString(),
  };
}
