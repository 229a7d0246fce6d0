import { configKeyOf } from '@/lib/cluster/revisions/documents';
import { entriesIn } from '@/lib/core/config/edit';
import { parseOwnSite, siteOf } from '@/lib/core/config/site';
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { DEFAULT_SITE } from '@/lib/core/topology/standalone';

type Documents = readonly { key: string; text: string }[];

function identityIn(documents: Documents, key: string): { mode: string; site: string } | undefined {
  const document = documents.find((each) => each.key === key);
  if (!document) return undefined;
  const entries = new Map(entriesIn('dolphindb.cfg', document.text).map((entry) => [entry.key, entry.value]));
  const written = entries.get('localSite') ?? siteOf(DEFAULT_SITE);
  const site = parseOwnSite(written);
  return { mode: entries.get('mode') ?? 'single', site: site ? siteOf(site) : written };
}

/** Returns an error if the new dolphindb.cfg would start a different server from the one that Deck manages. */
export function identityRefusal(
  spec: ClusterSpec,
  stored: Documents,
  after: Documents,
): AppError | undefined {
  const node = spec.nodes.find(isStandaloneNode);
  const was = node && identityIn(stored, configKeyOf(node));
  const now = node && identityIn(after, configKeyOf(node));
  if (!node || !was || !now) return undefined;
  // The stored file may differ from the spec, because the command line overrides it.
  const sites = [was.site, siteOf(node), siteOf({ ...node, host: DEFAULT_SITE.host })];
  if (sites.includes(now.site) && [was.mode, 'single'].includes(now.mode)) return undefined;
  return new AppError('CONFIG-IDENTITY', {
    en: 'Deck cannot accept a different localSite or mode in dolphindb.cfg. With another alias or mode, the server may not find its data. With another address or port, Deck would lose the server.',
    zh: 'Deck 不能接受 dolphindb.cfg 中 localSite 或 mode 的变更：别名或模式改变后，节点可能找不到原有数据；地址或端口改变后，Deck 将无法连接该节点。',
    seen: `localSite=${show(now.site)}\nmode=${show(now.mode)}`,
    remedy: {
      en: `Keep localSite=${show(was.site)} and mode=single. To change the address or port, use the Maintenance → Scaling page.`,
      zh: `请保留 localSite=${show(was.site)} 和 mode=single。如需更换地址或端口，请前往“运维 → 扩缩容”页。`,
      targets: ['page scaling'],
    },
  });
}
