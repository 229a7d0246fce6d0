'use client';

import { useFields } from '@/components/form/use-fields';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Options, SelectField } from '@/components/ui/field';
import { listOf } from '@/lib/cluster/plugins/states';
import type { PastInstall } from '@/lib/cluster/plugins/view';
import { useT } from '@/lib/core/i18n/client';
import type { PluginFile } from '@/lib/inventory/plugins/schemas';
import { usePlugins } from './use-plugins';

interface Props {
  clusterId: string;
  onClose: () => void;
}

function Paths({ paths }: { paths: string[] }) {
  const t = useT();
  return paths.length > 0 ? (
    <div>
      <p>
        {t({
          en: 'These paths will change. Deck keeps what they hold now.',
          zh: '以下路径将被更改，Deck 会保留其现有内容。',
        })}
      </p>
      <pre className="whitespace-pre-wrap break-all font-mono text-sm">{listOf(paths, '\n')}</pre>
    </div>
  ) : null;
}

const roles = {
  datanode: { en: 'All data nodes', zh: '所有数据节点' },
  computenode: { en: 'All compute nodes', zh: '所有计算节点' },
  controller: { en: 'All controllers', zh: '所有控制节点' },
};

export function InstallDialog({ clusterId, file, onClose }: Props & { file: PluginFile }) {
  const t = useT();
  const { controllers } = useCapabilities();
  const nodes = usePlugins(clusterId).data?.nodes ?? [];
  const isScript = file.kind === 'script';
  // No value can be wrong. `choice` is an alias, `role:` and a role, or empty for the default.
  const form = useFields<{ script: 'startup' | 'postStart'; choice: string }>({
    script: /post.?start/i.test(file.name) ? 'postStart' : 'startup',
    choice: '',
  });
  const { script, choice } = form.values;
  const aliases = nodes
    .filter(({ alias, role }) => [alias, `role:${role}`].includes(choice))
    .map(({ alias }) => alias);
  return (
    <OperationDialog
      kind="install-plugin"
      input={{ clusterId, fileId: file.id, ...(isScript && { script }), ...(choice && { aliases }) }}
      title={t({ en: `Install ${file.name}`, zh: `安装 ${file.name}` })}
      verb={{ en: 'Install', zh: '安装' }}
      onClose={onClose}
      fields={form}
      form={
        isScript ? (
          <div className="grid gap-3 sm:grid-cols-2">
            <SelectField {...form.field('script')} label={{ en: 'Run as', zh: '脚本类型' }}>
              <option value="startup">
                {t({ en: 'startup: before scheduled jobs load', zh: 'startup：加载定时作业之前' })}
              </option>
              <option value="postStart">
                {t({ en: 'postStart: after scheduled jobs load', zh: 'postStart：加载定时作业之后' })}
              </option>
            </SelectField>
            {controllers ? (
              <SelectField {...form.field('choice')} label={{ en: 'Nodes', zh: '节点' }}>
                <option value="">
                  {t({ en: 'All data and compute nodes', zh: '所有数据节点和计算节点' })}
                </option>
                {Object.entries(roles)
                  .filter(([role]) => nodes.some((node) => node.role === role))
                  .map(([role, text]) => (
                    <option key={role} value={`role:${role}`}>
                      {t(text)}
                    </option>
                  ))}
                <Options of={nodes.map(({ alias }) => alias)} />
              </SelectField>
            ) : null}
          </div>
        ) : null
      }
    >
      {(paths) => <Paths paths={paths} />}
    </OperationDialog>
  );
}

export function RevertDialog({ clusterId, install, onClose }: Props & { install: PastInstall }) {
  const t = useT();
  return (
    <OperationDialog
      kind="revert-plugin"
      input={{ clusterId, installRunId: install.runId }}
      title={t({ en: 'Revert: ', zh: '撤销：' }) + t(install.title)}
      verb={{ en: 'Restore the previous files', zh: '恢复原有文件' }}
      onClose={onClose}
    >
      {(paths) => <Paths paths={paths} />}
    </OperationDialog>
  );
}
