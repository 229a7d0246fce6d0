import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';

const HASH_MS = 120_000;
const HASHED = `hashed() { if [ -d "$p" ] || ${absentTest('"$p"')}; then echo; else sha256sum <"$p" || exit 1; fi; }`;

/** Returns the SHA-256 (hex) of each file that exists. Throws if one cannot be read. */
export async function hashesOf(ctx: HostContext, paths: string[]): Promise<Map<string, string>> {
  // One redirection per file: sha256sum escapes its output for names with a backslash or newline.
  const commands = paths.map((path, at) => `p=${quote(path)}; printf '%s ' ${at}; hashed`);
  const { stdout } = await ctx.conn.exec([HASHED, ...commands].join('\n'), {
    timeoutMs: HASH_MS,
    signal: ctx.signal,
    readOnly: true,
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

/** Returns the SHA-256 (hex) of one file; undefined if it does not exist. */
export async function hashOf(ctx: HostContext, path: string): Promise<string | undefined> {
  return (await hashesOf(ctx, [path])).get(path);
}
