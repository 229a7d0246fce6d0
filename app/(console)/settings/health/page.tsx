import type { Metadata } from 'next';
import { ChannelTable } from '@/components/alerts/channel-table';
import { RuleTextsProvider } from '@/components/alerts/rule-texts';
import { JobsPanel } from '@/components/platform/settings/jobs-panel';
import { KeyPanel } from '@/components/platform/settings/key-panel';
import { TransportPanel } from '@/components/platform/settings/transport-panel';
import { PageHeader, Panel } from '@/components/ui/panel';
import { listChannels } from '@/lib/alerts/channels/channels';
import { ruleTexts } from '@/lib/alerts/checks/present';
import { clusterNodes } from '@/lib/cluster/records/queries';
import { getT } from '@/lib/core/i18n/locale';
import { pageUser } from '@/lib/identity/auth/session';
import { ownState } from '@/lib/monitoring/status/own-state';
import { shownJobs } from '@/lib/page-data/background-jobs';
import { keyView } from '@/lib/platform/settings/saved-key';

export const metadata: Metadata = { title: 'Deck’s health · Deck 运行状况' };

export default async function HealthPage() {
  await pageUser('administrator');
  const t = await getT();
  const channels = await listChannels();
  const key = await keyView();
  return (
    <>
      <PageHeader title={t({ en: 'Deck’s health', zh: 'Deck 运行状况' })} />
      <div className="flex flex-col gap-4">
        <TransportPanel state={ownState()} />
        <JobsPanel first={shownJobs()} />
        {key ? <KeyPanel view={key} /> : null}
        {channels.length > 0 ? (
          <Panel title={t({ en: 'Where alerts are sent', zh: '告警发送到' })}>
            <RuleTextsProvider value={ruleTexts}>
              <ChannelTable
                rows={channels}
                clusters={(await clusterNodes()).map(({ id, name }) => ({ id, name }))}
              />
            </RuleTextsProvider>
          </Panel>
        ) : null}
      </div>
    </>
  );
}
