import { dirname } from 'node:path/posix';
import { LicenceArgs } from '@/lib/cluster/installations/args';
import { hashOf } from '@/lib/cluster/installations/hash';
import { clearForWriting } from '@/lib/cluster/installations/leftovers';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS, hostAction } from '@/lib/cluster/installations/remote';
import { licenceBytes } from '@/lib/cluster/records/licence-bytes';
import { shell } from '@/lib/core/commands/quote';

/** Replaces the package's community licence with the cluster's licence. */
export const placeLicence = hostAction<LicenceArgs>({
  name: 'place-licence',
  impact: 'disruptive',
  args: LicenceArgs,
  describe(args) {
    const path = pathsOf(args).licence;
    return {
      commands: [
        shell`# from Deck: scp dolphindb.lic <host>:${path}`,
        shell`echo ${`${args.sha256}  ${path}`} | sha256sum -c`,
      ],
    };
  },
  async check(ctx, args) {
    return (await hashOf(ctx, pathsOf(args).licence)) === args.sha256 ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const content = await licenceBytes(args);
    const path = pathsOf(args).licence;
    await clearForWriting(ctx, dirname(path));
    await ctx.conn.writeFile(path, content, { timeoutMs: CHECK_MS, mode: 0o644, signal: ctx.signal });
    ctx.log({
      en: `wrote ${path} (${content.length} bytes, SHA-256 ${args.sha256})`,
      zh: `${path}：${content.length} 字节，SHA-256 ${args.sha256}`,
    });
  },
});
