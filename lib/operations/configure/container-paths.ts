import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { ConfigDocument } from '@/lib/core/config/document';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import { addressesOutside } from '@/lib/core/topology/compose';

type Documents = readonly Pick<ConfigDocument, 'key' | 'text'>[];

function outside(at: ResolvedInstallation, documents: Documents): string[] {
  const text = (key: string) => documents.find((document) => document.key === key)?.text ?? '';
  const own = (role: 'controller' | 'agent') => text(`${role}.cfg:${at[role]?.alias}`);
  const files = { 'controller.cfg': own('controller'), 'agent.cfg': own('agent') };
  return addressesOutside({ ...at, files }, text('cluster.cfg'));
}

/** A cluster's installations and config files. */
type Located = [readonly ResolvedInstallation[], Documents];

/** Returns an error for each new directory that nodes in containers would write to and that is not known to be mounted from the host. Pure. */
export function unmountedPaths([was, before]: Located, [is, after]: Located): Finding[] {
  return is.flatMap((at) => {
    const there = was.find(({ hostId, dir }) => hostId === at.hostId && dir === at.dir);
    if (!at.project || !there) return [];
    const known = outside(there, before);
    return outside(at, after)
      .filter((location) => !known.includes(location))
      .map((location) =>
        finding.error('CONTAINER-PLACE', {
          en: `${location} is not mounted in the containers on ${at.address}. Data written to that path would be lost when a container is removed or recreated.`,
          zh: `${at.address} 上的容器无法访问 ${location}：写入其中的数据会随容器一起丢失。`,
          host: at.address,
          remedy: { en: `Use a directory under ${at.dir}.`, zh: `请使用 ${at.dir} 下的目录。` },
        }),
      );
  });
}
