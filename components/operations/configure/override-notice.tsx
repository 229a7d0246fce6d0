'use client';

import { Notice } from '@/components/ui/notice';
import type { Override } from '@/lib/cluster/revisions/types';
import { useT } from '@/lib/core/i18n/client';

/** Lists command-line options, each with its node. */
export function OverrideList({ overrides }: { overrides: Override[] }) {
  return (
    <ul className="max-h-40 overflow-auto font-mono text-sm">
      {overrides.map(({ alias, name, value }) => (
        <li key={`${alias} ${name}`} className="wrap-anywhere">{`${alias}: -${name} ${value}`}</li>
      ))}
    </ul>
  );
}

/** Shows which values come from the command line instead of the files. */
export function OverrideNotice({ overrides }: { overrides: Override[] }) {
  const t = useT();
  if (overrides.length === 0) return null;
  return (
    <Notice
      kind="warning"
      title={t({ en: 'Command-line options override the files', zh: '命令行选项覆盖了配置文件' })}
    >
      <OverrideList overrides={overrides} />
      {t({
        en: 'The command-line options listed above override the config file. To use a value from the file, remove the matching option from the node’s start script or systemd unit. Then restart the node with that script or unit.',
        zh: '以上命令行选项优先于配置文件。如需使用文件中的取值，请从该节点的启动脚本或 systemd 服务文件中删除对应选项，再通过该脚本或服务重启节点。',
      })}
    </Notice>
  );
}
