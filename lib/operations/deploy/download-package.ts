import { DownloadArgs } from '@/lib/cluster/installations/args';
import { claim } from '@/lib/cluster/installations/claim';
import { hashOf } from '@/lib/cluster/installations/hash';
import { run } from '@/lib/cluster/installations/on-host';
import { packagePresent } from '@/lib/cluster/installations/package-on-host';
import { hostAction } from '@/lib/cluster/installations/remote';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';

/** The transfer aborts after a minute without data. */
function fetchCommand(url: string, part: string): string {
  return [
    'if command -v curl >/dev/null 2>&1',
    `then curl -fsSL --connect-timeout 15 --speed-limit 1 --speed-time 60 -o ${quote(part)} ${quote(url)} &`,
    `else wget -q --tries=2 --timeout=60 -O ${quote(part)} ${quote(url)} &`,
    'fi; p=$!',
    `while kill -0 "$p" 2>/dev/null; do stat -c 'SIZE %s' ${quote(part)} 2>/dev/null; sleep 1; done`,
    'wait "$p"',
  ].join('\n');
}

async function fetchPart(ctx: HostContext, { url, package: pkg }: DownloadArgs, part: string): Promise<void> {
  const result = await ctx.conn.exec(fetchCommand(url, part), {
    timeoutMs: ctx.step.timeoutMs,
    signal: ctx.signal,
    label: `download ${pkg.fileName}`,
    check: false,
    onLine: (stream, line) => {
      const size = /^SIZE (\d+)$/.exec(line)?.[1];
      if (size) ctx.progress(Number(size), pkg.sizeBytes ?? 0, 'bytes');
      else ctx.log(line, stream);
    },
  });
  if (result.exitCode !== 0)
    throw new AppError('DEPLOY-DOWNLOAD', {
      en: `${ctx.conn.address} could not download ${url}.`,
      zh: `${ctx.conn.address} 无法下载 ${url}。`,
      seen: result.stderr.trim() || `exit ${result.exitCode}`,
      remedy: {
        en: 'Check that the version is correct and that the host can reach the URL. Alternatively, upload the package to Deck.',
        zh: '请检查版本号以及主机能否访问该地址，或改为将安装包上传到 Deck。',
      },
    });
}

/**
 * Downloads the package on one host. The zip gets its final name only after it passes the hash check or, if no hash
 * is known, its own integrity check.
 */
export const downloadPackage = hostAction<DownloadArgs>({
  name: 'download-package',
  impact: 'disruptive',
  args: DownloadArgs,
  describe({ dirs, zip, url, package: pkg }) {
    return {
      commands: [
        ...dirs.map((dir) => shell`mkdir -p ${dir}/.deck`),
        shell`curl -fL -o ${zip}.part ${url} || wget -O ${zip}.part ${url}`,
        pkg.sha256
          ? shell`echo ${`${pkg.sha256}  ${zip}.part`} | sha256sum -c`
          : shell`unzip -tqq ${zip}.part && sha256sum ${zip}.part`,
        shell`mv -f ${zip}.part ${zip}`,
      ],
    };
  },
  async check(ctx, args) {
    return (await packagePresent(ctx, args)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { sha256 } = args.package;
    const part = `${args.zip}.part`;
    for (const dir of args.dirs) await claim(ctx, dir, args);
    await fetchPart(ctx, args, part);
    const found = await hashOf(ctx, part);
    const options = { timeoutMs: 120_000, signal: ctx.signal, check: false };
    const intact = sha256
      ? found === sha256
      : (await ctx.conn.exec(`unzip -tqq ${quote(part)}`, options)).exitCode === 0;
    if (!intact) {
      await run(ctx, `rm -f ${quote(part)}`);
      throw new AppError('DEPLOY-PACKAGE-HASH', {
        en: `The file that ${ctx.conn.address} downloaded from ${args.url} is not the expected package.`,
        zh: `${ctx.conn.address} 从 ${args.url} 下载的文件不是预期的安装包。`,
        seen: sha256 ? `expected ${sha256}, seen ${found ?? 'nothing'}` : 'not a valid zip file',
        remedy: {
          en: 'Try again. If the download still fails, upload the package to Deck instead.',
          zh: '请重试；若仍出现，请改为将安装包上传到 Deck。',
        },
      });
    }
    await run(ctx, `mv -f ${quote(part)} ${quote(args.zip)}`);
    ctx.log(`${args.zip}: SHA-256 ${found ?? ''}`);
  },
});
