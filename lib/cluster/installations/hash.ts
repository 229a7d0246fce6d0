import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';

const HASH_MS = 120_000;

/** Returns the SHA-256 (hex) of each file that exists and can be read. */
export async function hashesOf(ctx: HostContext, paths: string[]): Promise<Map<string, string>> {
  // One redirection per file: sha256sum escapes its output for names with a backslash or newline.
  const commands = paths.map(
    (path, at) => `printf '%s ' ${at}; sha256sum <${quote(path)} 2>/dev/null || echo`,
  );
  const { stdout } = await ctx.conn.exec(`exec 2>/dev/null; ${commands.join('; ')}; true`, {
    timeoutMs: HASH_MS,
    signal: ctx.signal,
    label: 'sha256sum',
  });
  const found = new Map<string, string>();
  for (const line of stdout.split('\n')) {
    const [at = '', hash = ''] = line.split(/\s+/);
    const path = paths[Number(at)];
    if (path !== undefined && /^[0-9a-f]{64}$/.test(hash)) found.set(path, hash);
  }
  return found;
}

/** Returns the SHA-256 (hex) of one file; undefined when it cannot be read. */
export async function hashOf(ctx: HostContext, path: string): Promise<string | undefined> {
  return (await hashesOf(ctx, [path])).get(path);
}
