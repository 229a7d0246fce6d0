'use client';

import { useFields } from '@/components/form/use-fields';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { FindingList } from '@/components/ui/finding-list';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { useHostCheck } from './use-hosts';

/** Checks between hosts: clocks, and whether each port is reachable from all other hosts. */
export function ConnectivityCheck({ hosts }: { hosts: HostRow[] }) {
  const t = useT();
  const form = useFields({ ports: '8800-8803' });
  const checking = useHostCheck('checkBetweenHosts');
  const report = checking.data;
  return (
    <div className="flex flex-col gap-3">
      <p className="text-muted">
        {t({
          en: 'Deck briefly opens each unused port, and the other hosts try to connect to it.',
          zh: 'Deck 会临时监听其中的空闲端口，由其他主机尝试连接。',
        })}
      </p>
      <Form
        form={form}
        className="flex flex-col items-start gap-3"
        onSubmit={() => checking.run({ ids: hosts.map((h) => h.id), ...form.checked() })}
      >
        <TextField
          {...form.field('ports')}
          className="w-72"
          mono
          label={{ en: 'Ports', zh: '端口' }}
          help={{
            en: 'Single ports or ranges, for example 8800-8803',
            zh: '单个端口或范围，例如 8800-8803',
          }}
        />
        <ErrorNotice error={checking.error} />
        <Button type="submit" kind="primary" busy={checking.busy}>
          {t({ en: 'Run the check', zh: '开始检查' })}
        </Button>
      </Form>
      <div aria-live="polite">
        {report ? (
          <Notice kind={report.reached === report.tried ? 'ok' : 'warning'}>
            {t({
              en: `Successful connections: ${report.reached} of ${report.tried}.`,
              zh: `共连接 ${report.tried} 次，成功 ${report.reached} 次。`,
            })}
          </Notice>
        ) : null}
      </div>
      {report ? <FindingList findings={report.findings} /> : null}
    </div>
  );
}
