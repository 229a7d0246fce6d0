import type { ReactNode } from 'react';
import ConnectPanel from '@/components/cluster/connect-panel';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { httpsAliases } from '@/lib/cluster/records/certificates';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { getT } from '@/lib/core/i18n/locale';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { hostsThroughSsh } from '@/lib/inventory/hosts/node-ports';

interface Props {
  cluster: ClusterView;
  /** The first query has succeeded. */
  hasAnswered: boolean;
}

/** The end of the wizard: how clients connect, and the web consoles. */
export async function HowToConnect({ cluster, hasAnswered }: Props): Promise<ReactNode> {
  const [t, throughSsh, https] = await Promise.all([getT(), hostsThroughSsh(), httpsAliases(cluster)]);
  const { id, name, spec } = cluster;
  return (
    <>
      {hasAnswered ? (
        <Notice
          kind="ok"
          title={t({
            en: `${name} is deployed and answers queries.`,
            zh: `${name} 已部署完成，可正常查询。`,
          })}
        />
      ) : null}
      <Panel title={t({ en: 'How to connect', zh: '连接方式' })}>
        <div className="p-4">
          <ConnectPanel clusterId={id} />
        </div>
        <dl className="grid gap-x-6 gap-y-3 border-line border-t p-4 md:grid-cols-[auto_minmax(0,1fr)]">
          <dt className="text-muted">{t({ en: 'Web console', zh: 'Web 管理界面' })}</dt>
          <dd className="flex flex-wrap gap-x-6 gap-y-1">
            {spec.nodes.filter(holdsMetadata).map(({ alias, host, port }) => (
              <a
                key={alias}
                className="text-accent underline"
                href={
                  throughSsh.has(host)
                    ? `/clusters/${id}/console/${encodeURIComponent(alias)}`
                    : `${https.includes(alias) ? 'https' : 'http'}://${host}:${port}`
                }
                target="_blank"
                rel="noreferrer"
              >
                {`${alias} · ${host}:${port}`}
              </a>
            ))}
          </dd>
        </dl>
      </Panel>
    </>
  );
}
