import 'server-only';
import { isScalar, isSeq, parseDocument } from 'yaml';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { dataMount } from '@/lib/core/topology/compose';
import type { HostContext } from '@/lib/runs/action';
import { briefly } from '../remote';

/**
 * Returns a Compose file in which a service mounts these directories, or undefined if the service has no list of
 * volumes. Short mounts of them are rewritten, because Docker would create a missing directory for those. Pure.
 */
export function withMounts(text: string, service: string, paths: string[]): string | undefined {
  const document = parseDocument(text);
  const volumes = document.getIn(['services', service, 'volumes']);
  if (document.errors.length > 0 || !isSeq(volumes)) return undefined;
  const before = String(document);
  for (const mount of paths.map(dataMount)) {
    const at = volumes.items.findIndex(
      (item) => isScalar(item) && item.value === `${mount.source}:${mount.target}`,
    );
    if (at >= 0) volumes.set(at, document.createNode(mount));
    else if (!volumes.items.some((_, index) => volumes.getIn([index, 'target']) === mount.target))
      volumes.add(document.createNode(mount));
  }
  return String(document) === before ? text : document.toString({ lineWidth: 120 });
}

export const readComposeFile = async (ctx: HostContext, project: string): Promise<string> =>
  (await ctx.conn.readFile(`${project}/compose.yaml`, briefly(ctx)))?.toString('utf8') ?? '';

/** Keeps the file's mode, because users may have put secrets in it. */
export async function writeComposeFile(ctx: HostContext, project: string, text: string): Promise<void> {
  const file = `${project}/compose.yaml`;
  const { stdout } = await ctx.conn.exec(
    shell`if [ -e ${file} ]; then stat -L -c %a ${file}; else echo 644; fi`,
    briefly(ctx),
  );
  await ctx.conn.writeFile(file, text, { ...briefly(ctx), mode: Number.parseInt(stdout, 8) });
}

/** Whether a service mounts a directory in the short form, as earlier releases did. Pure. */
export function hasShortMount(text: string, service: string, path: string): boolean {
  const { source } = dataMount(path);
  const volumes =
    text.includes(`${source}:${source}`) && parseDocument(text).getIn(['services', service, 'volumes']);
  return isSeq(volumes) && volumes.toJSON().includes(`${source}:${source}`);
}

/** Creates directories on the host, and mounts them at the same paths in the service's next container. */
export async function addMounts(
  ctx: HostContext,
  { project, service }: { project: string; service: string },
  paths: string[],
): Promise<void> {
  if (paths.length === 0) return;
  await ctx.conn.exec(
    shell`for p in ${paths}; do [ -e "$p" ] || mkdir -p "$p" || exit; done`,
    briefly(ctx, 'create the directories'),
  );
  const file = `${project}/compose.yaml`;
  // Services of one project start in parallel.
  await singleton('compose-edits', keyedMutex)(`${ctx.conn.address} ${file}`, async () => {
    const before = await readComposeFile(ctx, project);
    const after = withMounts(before, service, paths);
    if (after === undefined)
      throw new AppError('CONTAINER-PLACE', {
        en: `Deck cannot add mounts to the service ${service} in ${file} on ${ctx.conn.address}.`,
        zh: `Deck 无法为 ${ctx.conn.address} 上 ${file} 中的服务 ${service} 添加挂载。`,
        seen: paths.join('\n'),
        remedy: {
          en: 'Mount each listed directory at the same path in compose.override.yaml, then try again.',
          zh: '请在 compose.override.yaml 中按相同路径挂载所列目录，然后重试。',
        },
      });
    if (after === before) return;
    await writeComposeFile(ctx, project, after);
    ctx.log({
      en: `${file} now mounts ${paths.join(', ')} for the service ${service}`,
      zh: `${file} 已为服务 ${service} 挂载 ${paths.join('、')}`,
    });
  });
}
