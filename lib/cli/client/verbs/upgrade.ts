import { existsSync } from 'node:fs';
import type { Cluster } from '@/lib/api/requests/clusters';
import { show } from '@/lib/core/show';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { versionName } from '@/lib/inventory/packages/name';
import { recommendMethod } from '@/lib/operations/upgrade/recommend';
import { UpgradeMethod } from '@/lib/operations/upgrade/schemas';
import { UsageError } from '../../usage-error';
import type { ClientCommand, Context } from '../context';
import { ensureUpload } from '../ensure-upload';
import { EXIT, Failure } from '../failure';
import { type Layout, layoutOf } from './layout';
import { perform, verb } from './perform';

interface Package {
  id: string;
  fileName: string;
  version: string;
  variant: string;
  arch: string;
  image: boolean;
  source: string;
}

/** Among the packages of one version, it prefers the kind of build that the cluster runs. */
function choosePackage(all: Package[], wanted: string, current: Package | undefined): Package {
  const version = wanted.replace(/^v/i, '');
  const named = all.filter(
    (each) =>
      [each.id, each.fileName].includes(wanted) || [each.version, versionName(each)].includes(version),
  );
  const alike = named.filter((each) =>
    (['variant', 'arch', 'image'] as const).every((key) => each[key] === current?.[key]),
  );
  const [found, other] = alike.length > 0 ? alike : named;
  if (found && !other) return found;
  const text = found
    ? { en: `More than one package matches ${show(wanted)}.`, zh: `有多个安装包与 ${show(wanted)} 匹配。` }
    : { en: `There is no package or file ${show(wanted)}.`, zh: `安装包或文件 ${show(wanted)} 不存在。` };
  const seen = (found ? named : all)
    .map(({ id, fileName, source }) => `${id}  ${fileName} (${source})`)
    .join('\n');
  const remedy = {
    en: 'Give the id of a listed package, or the path of a package file to upload.',
    zh: '请指定所列安装包的 ID，或要上传的安装包文件的路径。',
  };
  throw new Failure({ code: found ? 'NAME-AMBIGUOUS' : 'NOT-FOUND', text, seen, remedy }, EXIT.usage);
}

async function recommended(
  { id }: Cluster,
  { spec, nodes }: Layout,
  [from, to]: [string, string],
  { api, out }: Context,
): Promise<UpgradeMethod> {
  const report = capabilitiesOf(spec).replicas
    ? await api.get<{ counts: object }>(`/clusters/${id}/replicas`)
    : undefined;
  const known = {
    spec,
    nodes: nodes.flatMap(({ alias, health }) =>
      health === 'unknown' ? [] : { alias, online: health === 'running' },
    ),
    lacksReplicas: Object.values(report?.counts ?? {}).some(Boolean),
  };
  const { method, note } = recommendMethod(known, from, to);
  out.progress(
    method === 'rolling'
      ? {
          en: 'Recommended method: host by host (--method rolling).',
          zh: '推荐方式：滚动升级（--method rolling）。',
        }
      : {
          en: 'Recommended method: all at once, with downtime (--method own).',
          zh: '推荐方式：停机升级（--method own）。',
        },
  );
  if (note && method !== 'rolling')
    out.progress({ en: `  Why not rolling: ${note.en}`, zh: `  不推荐滚动升级的原因：${note.zh}` });
  return method;
}

/** The commands that finalize it or roll it back follow among the cluster's open items. */
export const upgrade: ClientCommand = verb(async (cluster, [given = ''], context) => {
  const { api, out, flags } = context;
  if (!UpgradeMethod.optional().safeParse(flags.method).success)
    throw new UsageError({
      en: `--method must be one of ${UpgradeMethod.options.join(', ')}`,
      zh: `--method 只能是以下之一：${UpgradeMethod.options.join('、')}`,
    });
  const layout = await layoutOf(cluster, context);
  const isFile = /\.(zip|tar|gz|tgz)$/i.test(given) && existsSync(given);
  const wanted = isFile
    ? (await ensureUpload('package', given, { dryRun: flags['dry-run'] }, context)).id
    : given;
  if (wanted === undefined) {
    out.line({
      en: 'A dry run uploads nothing, so the upgrade was not reviewed. First add the package: deck upload FILE',
      zh: '试运行不会上传文件，因此尚未检查此次升级。请先添加安装包：deck upload FILE',
    });
    return { exitCode: EXIT.unfinished };
  }
  const all = await api.list<Package>('/packages');
  const current = all.find(({ id }) => id === layout.packageId);
  const { id: packageId, version } = choosePackage(all, wanted, current);
  const from = current?.version ?? cluster.version ?? '';
  const method = flags.method ?? (await recommended(cluster, layout, [from, version], context));
  return perform(cluster, 'upgrade', { packageId, method }, context);
});

export const rollback: ClientCommand = verb((cluster, _, context) =>
  perform(cluster, 'upgrade-rollback', {}, context),
);
