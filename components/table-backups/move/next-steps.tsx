import { Badge } from '@/components/ui/badge';
import { Fold } from '@/components/ui/fold';
import { FoldRow } from '@/components/ui/fold-row';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { getT } from '@/lib/core/i18n/locale';
import type { MoveProgress } from '@/lib/table-backups/move/view';

const NAMED = 3;

export async function RecreatePanel({ progress: { comparison, target } }: { progress: MoveProgress }) {
  const t = await getT();
  return (
    <Panel title={t({ en: '4. Recreate what is not copied', zh: '4. 重建未迁移的内容' })}>
      <div className="flex flex-col gap-2 p-4">
        {comparison ? (
          <Table
            label={t({ en: 'Not copied', zh: '未迁移的内容' })}
            heads={[
              t({ en: 'Type', zh: '类型' }),
              t({ en: 'On this server at the last comparison', zh: '上次比对时单节点上的内容' }),
            ]}
          >
            {comparison.leftBehind.map(({ kind, title, names }) => (
              <tr key={kind}>
                <Td className="whitespace-nowrap">{t(title)}</Td>
                <Td>
                  {names ? null : (
                    <Badge tone="attention">{t({ en: 'could not be read', zh: '未能读取' })}</Badge>
                  )}
                  {names?.length === 0 ? (
                    <span className="text-muted">{t({ en: 'none found', zh: '未发现' })}</span>
                  ) : null}
                  {names && names.length > NAMED ? (
                    <Fold title={t({ en: `${names.length} items`, zh: `${names.length} 项` })}>
                      <span className="font-mono text-sm">{names.join(', ')}</span>
                    </Fold>
                  ) : (
                    <span className="font-mono text-sm">{names?.join(', ')}</span>
                  )}
                </Td>
              </tr>
            ))}
          </Table>
        ) : (
          <p>
            {t({
              en: 'Compare both sides to list this server’s jobs, streams, plugins, modules and start-up scripts. Do that before you stop any of them, and keep a copy of the list.',
              zh: '比对两端后，此处会列出该单节点的作业、流数据、插件、模块和启动脚本。请在停止它们之前先比对一次，并保存该清单。',
            })}
          </p>
        )}
        <p>
          {t({
            en: 'Deck neither copies nor lists databases and tables on local disk (outside dfs://), IMOLTP tables, retention policies or the parameters in dolphindb.cfg. Check these yourself.',
            zh: '本地磁盘库表（非 dfs://）、IMOLTP 表、数据保留策略和 dolphindb.cfg 中的参数既不会迁移，也不会列出，请自行检查。',
          })}
        </p>
        <Link className="self-start underline" href={`/clusters/${target.id}/plugins`}>
          {t({
            en: 'Install plugins, modules and scripts on the cluster',
            zh: '在集群中安装插件、模块和脚本',
          })}
        </Link>
      </div>
    </Panel>
  );
}

export async function ClientSteps({ progress: { target } }: { progress: MoveProgress }) {
  const t = await getT();
  return (
    <Panel>
      <FoldRow title={t({ en: '5. Switch your clients', zh: '5. 切换客户端' })}>
        <ul className="flex list-disc flex-col gap-1 p-4 pl-8">
          <li>
            {t({
              en: 'Keep the writers stopped, and check that a new comparison matches.',
              zh: '保持停止写入，重新比对并确认一致。',
            })}
          </li>
          <li>
            {t({ en: 'Point your clients at these nodes: ', zh: '将客户端改为连接以下节点：' })}
            <span className="font-mono text-sm">{target.sites.join(', ')}</span>{' '}
            <Link className="underline" href={`/clusters/${target.id}?connect`}>
              {t({ en: 'See how to connect', zh: '查看连接方式' })}
            </Link>
          </li>
          <li>
            {t({
              en: 'Test each application’s login, then start the writers. Clients that use admin need the cluster’s admin password.',
              zh: '逐个验证应用能否登录，再恢复写入。使用 admin 的客户端需改用集群的 admin 密码。',
            })}
          </li>
          <li>
            <Link className="underline" href={`/clusters/${target.id}/backups/tables`}>
              {t({ en: 'Add a backup policy for the cluster.', zh: '为集群添加备份策略。' })}
            </Link>
          </li>
          <li>
            {t({
              en: 'Stop this server yourself when you no longer need it. Rows written to the cluster are not copied back.',
              zh: '不再需要该单节点时，请自行停止。写入集群的数据不会同步回单节点。',
            })}
          </li>
        </ul>
      </FoldRow>
    </Panel>
  );
}
