import 'server-only';
import { posix } from 'node:path';
import { z } from 'zod';
import { removeContainer } from '@/lib/cluster/installations/containers/held-files';
import { composeError, readProject, servicesOf } from '@/lib/cluster/installations/containers/project';
import { runningNodes } from '@/lib/cluster/installations/process/running-nodes';
import { hostAction } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { Site } from '@/lib/cluster/storage/own-names';
import { VACATED_FILE } from '@/lib/core/commands/contents';
import { mergeFunction } from '@/lib/core/commands/merge';
import { shell } from '@/lib/core/commands/quote';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { notWritable, stillRuns } from './findings';
import { asideIn, records, script } from './on-host';
import { changeRoots, destroyedRecord } from './record';
import { needsRoot, ownSites, survey } from './survey';
import type { Item } from './walk';

const Args = z.object({ hostId: z.string(), address: z.string(), sites: z.array(Site) });

/** Returns the directories that keep Deck from moving these items. */
export function closedDirectories(ctx: HostContext, sites: Site[], items: Item[]): Promise<string[]> {
  const dirs = new Set(items.flatMap(({ path, root }) => (root ? [root, posix.dirname(path), path] : [])));
  const lines = [...dirs].map((dir) => shell`d=${dir}; [ ! -d "$d" ] || [ -w "$d" ] || printf '%s\\0' "$d"`);
  return records(ctx, needsRoot(sites), lines);
}

async function removeContainers(ctx: HostContext, site: Site): Promise<void> {
  if (!site.project) return;
  const project = await readProject(ctx, site.project);
  // A Docker that is down would start the containers later.
  if (/daemon|docker API|^docker (ps|inspect):/i.test(project.error ?? ''))
    throw composeError(ctx.conn.address, site.project, project.error ?? '');
  for (const [, { present }] of servicesOf(project, site))
    if (present) await removeContainer(ctx, site.dir, present);
}

/** Lets the next deployment use directories in which files have stayed. Unknown files in a redo log still get a question. */
function vacating(site: Site, items: Item[], real: (path: string) => string): string[] {
  const dirs = [site.dir, ...site.written.flatMap(({ name, path }) => (name === 'volumes' ? path : []))].map(
    real,
  );
  const harmless = items.flatMap(({ path, stays }) =>
    stays === 'backup' || (stays === 'foreign' && dirs.some((dir) => isWithin(path, dir))) ? path : [],
  );
  const file = `${site.dir}/${VACATED_FILE}`;
  return items.some(({ stays }) => stays)
    ? [shell`rm -f ${file}; printf '%s\\n' '' ${harmless} > ${file}`]
    : [];
}

function moving({ path, root }: Item, asideId: string): string[] {
  if (!root) return [];
  const aside = asideIn(root, asideId);
  const to = posix.join(aside, posix.relative(root, path));
  return [
    shell`mkdir -p -m 700 ${aside}; mkdir -p ${posix.dirname(to)}; merge ${path} ${to}`,
    shell`[ ! -d ${path} ] || find ${path} -depth -type d -empty -delete`,
    shell`[ ! -e ${path} ]`,
  ];
}

/**
 * Renames the own files of these installations into directories named after `asideId`, which `noteRoots` records first.
 * The markers go last, so an interrupted step still knows its directories.
 */
export async function moveAside(
  ctx: HostContext,
  { hostId, address, sites }: z.infer<typeof Args>,
  asideId: string,
  noteRoots: (roots: string[]) => Promise<void>,
): Promise<void> {
  const running = await runningNodes(ctx, sites);
  if (running.length > 0) throw refusalOf([stillRuns(running.map(({ node }) => node))]);
  for (const site of sites) await removeContainers(ctx, site);
  const { items, real } = await survey(ctx, hostId, sites);
  const closed = await closedDirectories(ctx, sites, items);
  if (closed.length > 0) throw refusalOf([notWritable(address, closed)]);
  await noteRoots(items.flatMap(({ root }) => root ?? []));
  const markers = items.filter(({ path }) => path.endsWith('/.deck.json'));
  const lines = [
    'set -e',
    mergeFunction('mv -T --backup=numbered "$1" "$2"'),
    ...items.flatMap((item) => (markers.includes(item) ? [] : moving(item, asideId))),
    ...sites.flatMap((site) => vacating(site, items, real)),
    ...markers.flatMap((item) => moving(item, asideId)),
  ];
  await script(ctx, needsRoot(sites), lines, 'set the files aside');
  for (const { path, root } of items)
    ctx.log(root ? `${path} → ${asideIn(root, asideId)}` : { en: `${path} stays`, zh: `保留 ${path}` });
}

export const setAside = hostAction<z.infer<typeof Args>>({
  name: 'set-aside',
  impact: 'disruptive',
  args: Args,
  needs: ({ sites }) => [{ root: needsRoot(sites) }],
  describe: ({ sites }) => ({
    commands: sites.flatMap(({ dir, project }) => [
      ...(project ? [shell`# copy what the containers of ${project} hold to saved/, then: docker rm`] : []),
      shell`# for each path of ${dir} and its nodes that the review lists: mv PATH DIRECTORY/.deck-destroyed-ID/`,
    ]),
  }),
  async apply(ctx, { hostId, address, sites: planned }) {
    const sites = await ownSites(ctx, planned);
    const roots = (await destroyedRecord(ctx.clusterId))?.roots ?? [];
    if (sites.length === 0 && roots.some((each) => each.hostId === hostId)) return;
    if (sites.length === 0)
      throw new AppError('DESTROY-UNMARKED', {
        en: `The cluster’s installation on ${address} has disappeared since the review.`,
        zh: `检查之后，${address} 上该集群的安装目录已不存在。`,
        remedy: {
          en: 'Mount its disk and resume, or destroy the cluster again.',
          zh: '请挂载其磁盘后继续，或重新发起销毁。',
        },
      });
    await moveAside(ctx, { hostId, address, sites }, ctx.clusterId, (moved) =>
      changeRoots(ctx.clusterId, { hostId, address }, (known) => [...known, ...moved]),
    );
  },
});
