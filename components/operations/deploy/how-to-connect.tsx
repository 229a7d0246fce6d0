import type { ReactNode } from 'react';
import { CopyButton } from '@/components/ui/copy-button';
import { Fold } from '@/components/ui/fold';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { httpsAliases } from '@/lib/cluster/records/certificates';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { getT } from '@/lib/core/i18n/locale';
import { isWorker } from '@/lib/core/topology/nodes';
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import { hostsThroughSsh } from '@/lib/inventory/hosts/node-ports';
import { connectionSnippets } from './snippets';

const LISTED = 6;

interface Props {
  cluster: ClusterView;
  /** The first query has succeeded. */
  hasAnswered: boolean;
}

/** The end of the wizard: the cluster's addresses, its user and connection examples. */
export async function HowToConnect({ cluster, hasAnswered }: Props): Promise<ReactNode> {
  const [t, throughSsh, https] = await Promise.all([getT(), hostsThroughSsh(), httpsAliases(cluster)]);
  const { id, name, spec, consoleUser } = cluster;
  const nodes = [...new Set([...spec.nodes.filter(holdsData), ...spec.nodes.filter(isWorker)])];
  const more = nodes.length - LISTED;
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
        <dl className="grid gap-x-6 gap-y-3 p-4 md:grid-cols-[auto_minmax(0,1fr)]">
          <dt className="text-muted">{t({ en: 'Addresses', zh: '地址' })}</dt>
          <dd className="grid max-w-4xl gap-x-4 xl:grid-cols-3">
            {nodes.slice(0, LISTED).map(({ alias, host, port }) => (
              <span key={alias} className="flex flex-wrap items-center gap-x-1 text-sm">
                <code className="break-all">{`${host}:${port}`}</code>
                <CopyButton
                  text={`${host}:${port}`}
                  label={t({ en: `Copy the address of ${alias}`, zh: `复制 ${alias} 的地址` })}
                />
                <span className="text-muted">{alias}</span>
              </span>
            ))}
            {more > 0 ? t({ en: `Overview lists ${more} more.`, zh: `其余 ${more} 个见概览页。` }) : null}
          </dd>
          <dt className="text-muted">{t({ en: 'User', zh: '用户' })}</dt>
          <dd>
            <code>{consoleUser}</code>
            {t({
              en: ', with the password from step 4. Give each application its own user under Data → Accounts.',
              zh: '，密码为第 4 步所设。建议在“数据 → 账户”中为每个应用单独创建用户。',
            })}
          </dd>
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
          <dt className="text-muted">{t({ en: 'Client code', zh: '客户端示例' })}</dt>
          <dd className="flex flex-col gap-1">
            {connectionSnippets(spec, consoleUser, https).map(({ name: language, code }, at) => (
              <Fold key={language} title={language} open={at === 0}>
                <div className="flex items-start gap-1 rounded bg-raised p-2">
                  <pre className="wrap-anywhere min-w-0 flex-1 whitespace-pre-wrap font-mono text-xs">
                    {code}
                  </pre>
                  <CopyButton text={code} />
                </div>
              </Fold>
            ))}
          </dd>
        </dl>
      </Panel>
    </>
  );
}
