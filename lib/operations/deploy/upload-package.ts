import { PackageOnHostArgs } from '@/lib/cluster/installations/args';
import { claim } from '@/lib/cluster/installations/claim';
import { hashOf } from '@/lib/cluster/installations/hash';
import { packagePresent } from '@/lib/cluster/installations/package-on-host';
import { hostAction, hostOf } from '@/lib/cluster/installations/remote';
import { sources } from '@/lib/cluster/records/sources';
import { receiveUpload } from '@/lib/core/commands/files';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { temporaryName } from '@/lib/protocols/ssh/files';
import { pipeHostToHost } from '@/lib/protocols/ssh/host-to-host-copy';
import type { HostContext } from '@/lib/runs/action';
import { needsPackageFile } from './package-file';

function changedPackage(fileName: string, expected: string, seen: string): AppError {
  return new AppError('DEPLOY-PACKAGE-CHANGED', {
    en: `The package ${fileName} stored in Deck has changed since you selected it for this operation.`,
    zh: `Deck 中保存的安装包 ${fileName} 在您选定之后发生了变化。`,
    seen: `expected ${expected}, seen ${seen}`,
    remedy: {
      en: 'Upload the package again, then start the operation again.',
      zh: '请重新上传安装包，然后重新发起操作。',
    },
  });
}

/**
 * Makes another host send the package, to save Deck's bandwidth. Returns false if that host does not have it or
 * cannot sign in to this one.
 */
async function fetchFrom(
  ctx: HostContext,
  { near, zip }: PackageOnHostArgs,
  { sha256, sizeBytes }: { sha256: string; sizeBytes: number },
): Promise<boolean> {
  if (!near) return false;
  const source = await hostOf(ctx, near.hostId);
  if ((await hashOf(source, near.zip)) !== sha256) return false;
  const received = { file: zip, temporary: temporaryName(zip), sha256, mode: 0o644, sizeBytes };
  const options = { timeoutMs: ctx.step.timeoutMs, signal: ctx.signal, label: `fetch ${zip}` };
  const isSent = await pipeHostToHost(
    { conn: source.conn, command: shell`cat ${near.zip}` },
    { conn: ctx.conn, command: receiveUpload(received) },
    { ...options, onBytes: (sent) => ctx.progress(sent, sizeBytes, 'bytes') },
  );
  if (isSent) ctx.log({ en: `${zip}: from ${near.address}`, zh: `${zip}：来自 ${near.address}` });
  return isSent;
}

/** Sends the package to one host; a host that has it with the same hash, or has unpacked it, is skipped. */
export const uploadPackage = hostAction<PackageOnHostArgs>({
  name: 'upload-package',
  impact: 'disruptive',
  isRepeatable: true,
  args: PackageOnHostArgs,
  describe({ dirs, zip, package: pkg, near }) {
    const user = '"$USER"';
    return {
      commands: [
        ...dirs.map(
          (dir) =>
            shell`mkdir -p ${dir}/.deck   # with sudo and chown ${user} where the parent directory belongs to root`,
        ),
        near
          ? shell`scp ${`${near.address}:${near.zip}`} ${zip}   # or from Deck, where the hosts cannot sign in to each other`
          : shell`# from Deck: scp ${pkg.fileName} <host>:${zip}`,
        shell`echo ${`${pkg.sha256 ?? '<sha256>'}  ${zip}`} | sha256sum -c`,
      ],
    };
  },
  preflight: needsPackageFile(packagePresent, { isZip: true }),
  async check(ctx, args) {
    return (await packagePresent(ctx, args)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const file = await sources().packageFile(args.package.id);
    const sha256 = args.package.sha256 ?? file.sha256;
    if (file.sha256 !== sha256) throw changedPackage(args.package.fileName, sha256, file.sha256);
    for (const dir of args.dirs) await claim(ctx, dir, args);
    if ((await hashOf(ctx, args.zip)) === sha256) return;
    if (await fetchFrom(ctx, args, { sha256, sizeBytes: file.sizeBytes })) return;
    await ctx.conn.upload(file.path, args.zip, {
      timeoutMs: ctx.step.timeoutMs,
      signal: ctx.signal,
      sha256,
      sizeBytes: file.sizeBytes,
      onProgress: (sent) => ctx.progress(sent, file.sizeBytes, 'bytes'),
    });
    ctx.log({
      en: `${args.zip}: ${file.sizeBytes} bytes, SHA-256 ${sha256}`,
      zh: `${args.zip}：${file.sizeBytes} 字节，SHA-256 ${sha256}`,
    });
  },
});
