import 'server-only';
import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { ZipFile } from 'yazl';
import { requireAllScripts, seesAllScripts } from '@/lib/cluster/records/query-access';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { nodesByAlias } from '@/lib/cluster/records/resolve-nodes';
import { AppError, messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { collect } from './collect';
import type { Contents } from './contents';
import type { BundleInput, BundleKey } from './schemas';
import { type BundleView, limits, type TextPage } from './types';

const MINUTE = 60_000;
const MAX_HELD = 6;
const MAX_COLLECTING = 2;

interface Bundle {
  view: Omit<BundleView, 'files' | 'gaps'>;
  clusterName: string;
  contents?: Contents;
  cancel: AbortController;
  expiry?: NodeJS.Timeout;
}

/** Bundles stay in memory, so that none reaches Deck's disk or backups. Each user has one per cluster. */
const held = () => singleton('support-bundles', () => new Map<string, Bundle>());
const collecting = () => singleton('support-collecting', () => new Set<Bundle>());
const keyOf = (clusterId: string, { userId }: Actor) => `${clusterId}:${userId}`;

function drop(key: string): void {
  const bundle = held().get(key);
  bundle?.cancel.abort();
  clearTimeout(bundle?.expiry);
  held().delete(key);
}

function current(key: string): Bundle | undefined {
  if ((held().get(key)?.view.expiresAt ?? 0) <= Date.now()) drop(key);
  return held().get(key);
}

function rangeOf({ range }: BundleInput): { from: number; to: number } {
  const now = Date.now();
  const { from, to } = 'minutes' in range ? { from: now - range.minutes * MINUTE, to: now } : range;
  if (from < Math.min(to, now) && to - from <= limits.days * 1440 * MINUTE) return { from, to };
  throw new AppError('SUPPORT-RANGE', {
    en: 'Deck cannot collect this time range.',
    zh: '无法收集该时间范围。',
    remedy: {
      en: `Choose a start in the past, and an end at most ${limits.days} days after it.`,
      zh: `开始时间须早于当前时间，结束时间须在开始时间之后的 ${limits.days} 天内。`,
    },
  });
}

function requireRoom(key: string): void {
  if (collecting().size < MAX_COLLECTING && (held().has(key) || held().size < MAX_HELD)) return;
  throw new AppError('SUPPORT-BUSY', {
    en: `Deck collects at most ${MAX_COLLECTING} support bundles at a time, and keeps at most ${MAX_HELD}.`,
    zh: `Deck 最多同时收集 ${MAX_COLLECTING} 个诊断包，最多保留 ${MAX_HELD} 个。`,
    remedy: {
      en: 'Discard a bundle that you no longer need, or try again later. Bundles expire after an hour.',
      zh: '请丢弃不再需要的诊断包，或稍后重试。诊断包一小时后过期。',
    },
  });
}

/** Starts collecting in the background, in place of the user's earlier bundle. Throws SUPPORT-RANGE, SUPPORT-BUSY, AUTH-FORBIDDEN and NOT-FOUND. */
export async function startBundle(input: BundleInput, actor: Actor): Promise<void> {
  const { clusterId, jobLogs = false } = input;
  const range = rangeOf(input);
  const aliases = [...new Set(input.aliases)];
  const cluster = await resolveCluster(clusterId);
  const nodes = await nodesByAlias(clusterId, aliases);
  if (jobLogs) await requireAllScripts(clusterId, actor.role);
  const scripts = await seesAllScripts(clusterId, actor.role);
  const key = keyOf(clusterId, actor);
  requireRoom(key);
  drop(key);
  const keepMs = limits.keepMinutes * MINUTE;
  const view: Bundle['view'] = {
    id: randomUUID(),
    state: 'collecting',
    ...range,
    expiresAt: Date.now() + keepMs,
  };
  const bundle: Bundle = {
    view,
    clusterName: cluster.name,
    cancel: new AbortController(),
    expiry: setTimeout(drop, keepMs, key).unref(),
  };
  held().set(key, bundle);
  announce(['health'], [clusterId]);
  collecting().add(bundle);
  const deadline = setTimeout(() => bundle.cancel.abort(), limits.collectMinutes * MINUTE).unref();
  const work = async () => {
    try {
      await writeAudit(db(), actor, {
        action: 'support-bundle.create',
        ...about('cluster', clusterId, cluster.name),
        details: { bundle: view.id, aliases, from: new Date(range.from), to: new Date(range.to), jobLogs },
      });
      await collect(
        cluster,
        nodes,
        { clusterId, aliases, jobLogs, scripts, ...range },
        bundle.cancel.signal,
        (contents) => {
          bundle.contents = contents;
        },
      );
      view.state = 'ready';
    } catch (error) {
      view.state = 'failed';
      view.failure = messageAndRemedy(toAppError(error));
      bundle.contents = undefined;
    } finally {
      clearTimeout(deadline);
      collecting().delete(bundle);
    }
  };
  void work();
}

/** Returns the user's own bundle of a cluster. */
export function bundleOf(clusterId: string, actor: Actor): BundleView | null {
  const bundle = current(keyOf(clusterId, actor));
  if (!bundle) return null;
  const files = [...(bundle.contents?.files ?? [])]
    .map(([path, { bytes, pages }]) => ({ path, bytes, pages: pages.length }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
  return { ...bundle.view, files, gaps: bundle.contents?.gaps ?? [] };
}

/** Deletes the user's bundle, and stops collecting it. */
export async function discardBundle({ clusterId, bundleId }: BundleKey, actor: Actor): Promise<void> {
  const key = keyOf(clusterId, actor);
  const bundle = current(key);
  if (bundle?.view.id !== bundleId) return;
  drop(key);
  await writeAudit(db(), actor, {
    action: 'support-bundle.delete',
    ...about('cluster', clusterId, bundle.clusterName),
    details: { bundle: bundleId },
  });
}

const gone = () =>
  new AppError('NOT-FOUND', {
    en: 'You have no such support bundle. It may have expired or been replaced.',
    zh: '您没有该诊断包，它可能已过期或已被替换。',
    remedy: { en: 'Collect a new bundle.', zh: '请重新收集诊断包。' },
  });

function ready({ clusterId, bundleId }: BundleKey, actor: Actor): Bundle & { contents: Contents } {
  const bundle = current(keyOf(clusterId, actor));
  if (bundle?.view.id !== bundleId || bundle.view.state !== 'ready' || !bundle.contents) throw gone();
  return { ...bundle, contents: bundle.contents };
}

/** Returns one page of a file in the user's own bundle. Throws NOT-FOUND. */
export function bundlePage(query: BundleKey & { path: string; page: number }, actor: Actor): TextPage {
  const pages = ready(query, actor).contents.files.get(query.path)?.pages ?? [];
  const page = pages[query.page];
  if (!page) throw gone();
  return { text: gunzipSync(page).toString(), pages: pages.length };
}

function* unpacked(pages: Buffer[]): Iterable<Buffer> {
  for (const page of pages) yield gunzipSync(page);
}

/** Returns the user's own bundle as a zip file. Throws NOT-FOUND. */
export async function bundleZip(key: BundleKey, actor: Actor): Promise<{ name: string; body: Readable }> {
  const { contents, clusterName, view } = ready(key, actor);
  await writeAudit(db(), actor, {
    action: 'support-bundle.download',
    ...about('cluster', key.clusterId, clusterName),
    details: { bundle: view.id, files: contents.files.size },
  });
  const zip = new ZipFile();
  zip.on('error', (error) => zip.outputStream.destroy(error));
  for (const [path, { pages }] of contents.files)
    zip.addReadStream(Readable.from(unpacked(pages), { objectMode: false }), path);
  zip.end();
  const stamp = new Date(view.to).toISOString().replace(/[-:]|\.\d+/g, '');
  return { name: `support-${clusterName.replace(/[^\w-]/g, '_')}-${stamp}.zip`, body: zip.outputStream };
}
