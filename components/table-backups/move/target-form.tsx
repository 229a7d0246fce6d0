'use client';

import { useRequestForm } from '@/components/form/use-request-form';
import { Button, buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { NamedOptions, SelectField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { MoveTarget } from '@/lib/table-backups/move/view';

interface Props {
  clusterId: string;
  targets: MoveTarget[];
  directory: string;
  mayDeploy: boolean;
}

export function TargetForm({ clusterId, targets, directory, mayDeploy }: Props) {
  const t = useT();
  const form = useRequestForm('setUpServerMove', { values: { clusterId, targetClusterId: '', directory } });
  const deploy = mayDeploy ? (
    <Link className={buttonClass()} href="/clusters/new">
      {t({ en: 'Deploy a cluster', zh: '部署集群' })}
    </Link>
  ) : null;
  if (targets.length === 0)
    return (
      <Notice action={deploy}>
        {t({
          en: 'First you need a cluster on which you have the operator role. It must run the same DolphinDB version as this server, or a newer one.',
          zh: '请先准备一个您具有操作员角色的集群，其 DolphinDB 版本不能低于该单节点。',
        })}
      </Notice>
    );
  return (
    <Form form={form}>
      <div className="grid gap-3 md:grid-cols-2">
        <SelectField
          label={{ en: 'Target cluster', zh: '目标集群' }}
          help={{
            en: 'It must run the same DolphinDB version or a newer one.',
            zh: '其 DolphinDB 版本不能低于该单节点。',
          }}
          required
          {...form.field('targetClusterId')}
        >
          <option value="">{t({ en: 'Choose a cluster', zh: '请选择集群' })}</option>
          <NamedOptions of={targets} />
        </SelectField>
        <TextField
          mono
          label={{ en: 'Backup directory', zh: '备份目录' }}
          help={{
            en: 'On this server’s host. It does not need to be shared.',
            zh: '位于该单节点所在主机，无需共享。',
          }}
          {...form.field('directory')}
        />
      </div>
      <ErrorNotice error={form.error} />
      <div className="flex gap-2">
        <Button type="submit" kind="primary" busy={form.busy}>
          {t({ en: 'Set up the move', zh: '创建迁移' })}
        </Button>
        {deploy}
      </div>
    </Form>
  );
}
