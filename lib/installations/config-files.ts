import type { InstalledAt } from '@/lib/clusters/node';
import type { HostContext } from '@/lib/runs/action';
import { sha256 } from '@/lib/sha256';
import type { Text } from '@/lib/text';
import { hashesOf } from './hash';
import { clearForWriting } from './leftovers';
import { fileOf, pathsOf } from './places';
import { LOOK_MS } from './remote';

const MODE = 0o644;

interface ConfigFile {
  name: string;
  content: string;
}

/** The configuration files that one installation is to have. */
export interface ConfigFiles extends InstalledAt {
  files: ConfigFile[];
}

/** Gives the log's line of a file that was written. */
export function writtenFile(path: string, content: string): Text {
  const bytes = Buffer.byteLength(content);
  return { en: `${path}: ${bytes} bytes`, zh: `${path}：${bytes} 字节` };
}

/** Gives the files as a plan shows them, with their paths and rights. */
export function plannedFiles(at: ConfigFiles) {
  return at.files.map(({ name, content }) => ({ path: fileOf(at, name), content, mode: MODE }));
}

/** Gives those that are missing on the host or have another content there. */
export async function differing(ctx: HostContext, at: ConfigFiles): Promise<ConfigFile[]> {
  const paths = at.files.map(({ name }) => fileOf(at, name));
  const found = await hashesOf(ctx, paths);
  return at.files.filter(({ name, content }) => found.get(fileOf(at, name)) !== sha256(content));
}

/** Writes the files, each by a rename; `before` is done ahead of each. */
export async function writeFiles(
  ctx: HostContext,
  at: ConfigFiles,
  before?: (name: string) => Promise<void>,
): Promise<void> {
  await clearForWriting(ctx, pathsOf(at).config);
  for (const [done, { name, content }] of at.files.entries()) {
    await before?.(name);
    const path = fileOf(at, name);
    await ctx.conn.writeFile(path, content, { timeoutMs: LOOK_MS, mode: MODE, signal: ctx.signal });
    ctx.progress(done + 1, at.files.length, 'files');
    ctx.log(writtenFile(path, content));
  }
}
