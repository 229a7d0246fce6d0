import type { Metadata } from 'next';
import { SyslogForm } from '@/components/platform/settings/syslog-form';
import { SyslogState } from '@/components/platform/settings/syslog-state';
import { DialogButton } from '@/components/ui/dialog-button';
import { EmptyState, PageHeader, Panel } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { forwardingView } from '@/lib/platform/syslog/receiver';

export const metadata: Metadata = { title: 'Audit forwarding · 审计转发' };

export default async function AuditForwardingPage() {
  await pageUser('administrator');
  const [t, view] = await Promise.all([getT(), forwardingView()]);
  return (
    <>
      <PageHeader
        title={t({ en: 'Audit forwarding', zh: '审计转发' })}
        actions={
          <DialogButton
            kind="primary"
            label={t(view ? { en: 'Edit…', zh: '编辑…' } : { en: 'Set up…', zh: '设置…' })}
            title={t({ en: 'Syslog server', zh: 'Syslog 服务器' })}
          >
            <SyslogForm view={view} />
          </DialogButton>
        }
      />
      {view ? (
        <SyslogState first={view} />
      ) : (
        <Panel>
          <EmptyState title={t({ en: 'Audit entries are not forwarded', zh: '未转发审计记录' })}>
            {t({
              en: 'Deck can send every audit entry to your syslog server. While that server is down, Deck queues the entries and sends them later.',
              zh: 'Deck 可将每条审计记录发送到 syslog 服务器。服务器不可用期间，记录会在 Deck 中排队等待。',
            })}
          </EmptyState>
        </Panel>
      )}
    </>
  );
}
