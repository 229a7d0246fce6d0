'use client';

import { useId } from 'react';
import { CheckboxField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { DeployOptions, OptionName, OptionState } from '@/lib/operations/deploy/options/schema';

const words: Record<OptionName, { label: Text; about: Text }> = {
  services: {
    label: { en: 'Start at boot', zh: '开机自动启动' },
    about: { en: 'Installs systemd services, or enables Docker.', zh: '安装 systemd 服务，或启用 Docker。' },
  },
  autoRestart: {
    label: { en: 'Restart nodes automatically', zh: '自动重启节点' },
    about: { en: 'After a crash or a reboot.', zh: '节点崩溃或主机重启后自动恢复。' },
  },
  limits: {
    label: { en: 'Raise system limits', zh: '提高系统资源限制' },
    about: { en: 'For open files and processes.', zh: '最大打开文件数和进程数。' },
  },
  dedicatedUser: {
    label: { en: 'Run as a dedicated user', zh: '以专用用户运行' },
    about: { en: 'The user dolphindb, instead of root.', zh: '使用 dolphindb 用户，而非 root。' },
  },
  metadataBackups: {
    label: { en: 'Back up metadata daily', zh: '每天备份元数据' },
    about: {
      en: 'Keeps the last 7, also on a second host if there is one.',
      zh: '保留最近 7 份；有第二台主机时另存一份。',
    },
  },
  logRetention: {
    label: { en: 'Delete logs after 90 days', zh: '日志保留 90 天' },
    about: {
      en: 'Job, query and script logs. Audit logs and job results are kept.',
      zh: '指作业、查询和脚本日志。审计日志和作业结果不会删除。',
    },
  },
};

interface Props {
  states: OptionState[];
  /** The declined options. Undefined until the user changes one. */
  value: DeployOptions | undefined;
  onChange: (value: DeployOptions) => void;
}

/** What the deployment also sets up. An option that cannot be chosen says why. */
export function DeployOptionFields({ states, value, onChange }: Props) {
  const t = useT();
  const id = useId();
  const declined = value
    ? Object.keys(value)
    : states.flatMap(({ name, on, obstacle }) => (on || obstacle ? [] : name));
  const change = (name: OptionName, isOn: boolean): void => {
    const names = isOn ? declined.filter((each) => each !== name) : [...declined, name];
    onChange(Object.fromEntries(names.map((each) => [each, false])));
  };
  return (
    <fieldset>
      <legend className="mb-2 font-medium">{t({ en: 'Also set up', zh: '同时配置' })}</legend>
      <div className="grid gap-x-6 gap-y-2 sm:grid-cols-2 xl:grid-cols-3">
        {states.map(({ name, obstacle, lines }) => (
          <div key={name} className={obstacle ? 'text-muted' : undefined}>
            <CheckboxField
              checked={!obstacle && !declined.includes(name)}
              disabled={Boolean(obstacle)}
              aria-describedby={`${id}-${name}`}
              onChange={(checked) => change(name, checked)}
            >
              {t(words[name].label)}
            </CheckboxField>
            <p id={`${id}-${name}`} className="break-words pl-6 text-sm text-muted">
              {t(obstacle ?? words[name].about)}
              {obstacle || lines.length === 0 ? null : (
                <code className="block text-xs">{lines.join(' ')}</code>
              )}
            </p>
          </div>
        ))}
      </div>
    </fieldset>
  );
}
