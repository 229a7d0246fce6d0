import { CopyButton } from '@/components/ui/copy-button';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';

interface Props {
  clusterId: string;
  alias: string;
  /** The console's URL while the command is running. */
  url: string;
  command: string;
  /** The leader, if it is a different controller. */
  leader?: string | undefined;
}

/** Explains why the browser cannot open a node's console, and how to reach it anyway. */
export async function ConsoleTunnel({ clusterId, alias, url, command, leader }: Props) {
  const t = await getT();
  const link = 'text-accent hover:underline';
  return (
    <Panel title={t({ en: `Console of ${alias}`, zh: `${alias} 的 Web 管理界面` })}>
      <div className="flex flex-col items-start gap-3 p-4">
        <p>
          {t({
            en: 'This host is reachable only over SSH, so your browser needs a tunnel. Run this command on your own computer, with your own SSH login:',
            zh: '该主机仅开放 SSH，浏览器需通过隧道访问。请在您自己的电脑上用自己的账户运行：',
          })}
        </p>
        <p className="flex max-w-full items-center gap-1 rounded bg-raised py-1 pr-1 pl-3">
          <code className="break-all font-mono text-sm">{command}</code>
          <CopyButton text={command} />
        </p>
        <p>
          {t({
            en: 'While the SSH tunnel is open, the node’s web console is at',
            zh: '命令运行期间，可通过以下地址打开控制台：',
          })}{' '}
          <a className={link} href={url} target="_blank" rel="noreferrer noopener">
            {url}
          </a>
        </p>
        {leader ? (
          <p>
            {t({
              en: `${alias} is not the leader controller. You can manage the cluster only from the leader’s console:`,
              zh: `${alias} 不是 leader，只有在 leader 的控制台中才能操作集群：`,
            })}{' '}
            <Link className={link} href={`/clusters/${clusterId}/console/${encodeURIComponent(leader)}`}>
              {leader}
            </Link>
          </p>
        ) : null}
        <Link className={link} href={`/clusters/${clusterId}`}>
          {t({ en: 'Back to the overview', zh: '返回概览' })}
        </Link>
      </div>
    </Panel>
  );
}
