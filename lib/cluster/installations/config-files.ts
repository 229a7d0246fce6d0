import type { InstalledAt } from '@/lib/cluster/records/node';
import { keepingLayout } from '@/lib/core/config/layout';
import { secretsIn } from '@/lib/core/config/secret-values';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { Text } from '@/lib/core/text';
import type { HostContext } from '@/lib/runs/action';
import { readConfigText, writeConfigText } from './config-text';
import { hashesOf } from './hash';
import { clearForWriting } from './leftovers';
import { fileOf, pathsOf } from './paths';

interface ConfigFile {
  name: string;
  content: string;
}

/** The desired config files of one installation. */
export interface ConfigFiles extends InstalledAt {
  files: ConfigFile[];
  /** Deck has just installed it. Otherwise its files keep their permissions. */
  isNew?: boolean;
}

/** The nodes of a new installation run as Deck's login, or as root in a container. */
function modeOf({ isNew, places }: ConfigFiles, content: string): { mode?: number } {
  if (!isNew) return {};
  if (secretsIn(content).length > 0) return { mode: 0o600 };
  return places ? {} : { mode: 0o644 };
}

/** Returns the log line for a written file. */
export function writtenFile(path: string, content: string): Text {
  const bytes = Buffer.byteLength(content);
  return { en: `${path}: ${bytes} bytes`, zh: `${path}：${bytes} 字节` };
}

/** Returns the files as a plan shows them, with their paths and permissions. */
export function plannedFiles(at: ConfigFiles) {
  return at.files.map(({ name, content }) => ({ path: fileOf(at, name), content, ...modeOf(at, content) }));
}

/** Returns the files that are missing on the host or have different content there. */
export async function differing(
  ctx: HostContext,
  at: ConfigFiles,
  { keepComments = false } = {},
): Promise<ConfigFile[]> {
  const paths = at.files.map(({ name }) => fileOf(at, name));
  const found = await hashesOf(ctx, paths);
  const changed: ConfigFile[] = [];
  for (const file of at.files) {
    const path = fileOf(at, file.name);
    if (found.get(path) === sha256(file.content)) continue;
    // Different bytes may be the same text in another encoding.
    const present = found.has(path) ? await readConfigText(ctx, path) : undefined;
    const content = keepComments && present !== undefined ? withComments(file, present) : file.content;
    if (content !== present) changed.push({ ...file, content });
  }
  return changed;
}

/** Under Raft, plans carry cluster.cfg and cluster.nodes without comments, because the leader has none. */
function withComments({ name, content }: ConfigFile, present: string): string {
  const isShared = name === 'cluster.cfg' || name === 'cluster.nodes';
  return isShared ? keepingLayout(name, present, content) : content;
}

/** Writes the files, each by a rename. Runs `before` ahead of each one. */
export async function writeFiles(
  ctx: HostContext,
  at: ConfigFiles,
  before?: (name: string) => Promise<void>,
): Promise<void> {
  await clearForWriting(ctx, pathsOf(at).config);
  for (const [done, { name, content }] of at.files.entries()) {
    await before?.(name);
    const path = fileOf(at, name);
    await writeConfigText(ctx, path, content, modeOf(at, content));
    ctx.progress(done + 1, at.files.length, 'files');
    ctx.log(writtenFile(path, content));
  }
}
