import type { Metadata } from 'next';
import { ConfigurationPanel } from '@/components/settings/configuration-panel';
import { CredentialsPanel } from '@/components/settings/credentials-panel';
import { DownloadPanel } from '@/components/settings/download-panel';
import { HealthPanel } from '@/components/settings/health-panel';
import { LinkedPagesPanel } from '@/components/settings/linked-pages-panel';
import { MetricsPanel } from '@/components/settings/metrics-panel';
import { OwnPasswordPanel } from '@/components/settings/own-password-panel';
import { StatusPanel } from '@/components/settings/status-panel';
import { UsersPanel } from '@/components/settings/users-panel';
import { SignInSection } from '@/components/sign-in/sign-in-section';
import { TokensSection } from '@/components/tokens/tokens-section';
import { PageHeader } from '@/components/ui/panel';
import { getT } from '@/lib/core/i18n/locale';
import { hasRole } from '@/lib/core/roles';
import { jobStates } from '@/lib/core/scheduler/scheduler';
import { pageUser } from '@/lib/identity/auth/session';
import { grantableClusters, listUsers } from '@/lib/identity/auth/update-user';
import { listCredentials } from '@/lib/inventory/hosts/credentials';
import { configurationSettings } from '@/lib/platform/settings/configuration';
import { hasMetricsToken } from '@/lib/platform/settings/metrics-token';
import { downloadBase, imageRepository } from '@/lib/platform/settings/settings';
import { loadStatusSettings } from '@/lib/platform/settings/status';
import {
  changeOwnPasswordAction,
  createCredentialAction,
  createUserAction,
  deleteCredentialAction,
  deleteUserAction,
  saveAddressesAction,
  saveDownloadBaseAction,
  updateCredentialAction,
  updateUserAction,
} from './actions';
import { saveConfigurationSettingsAction } from './configuration-actions';
import {
  createMetricsTokenAction,
  removeMetricsTokenAction,
  saveStatusSettingsAction,
} from './status-actions';

export const metadata: Metadata = { title: 'Settings · 设置' };

export default async function SettingsPage() {
  const user = await pageUser('viewer', 'any');
  const t = await getT();
  if (!user.access.deck) {
    return (
      <>
        <PageHeader title={t({ en: 'Settings', zh: '设置' })} />
        <SignInSection user={user}>
          <OwnPasswordPanel change={changeOwnPasswordAction} />
        </SignInSection>
        <div className="mt-5">
          <TokensSection />
        </div>
      </>
    );
  }
  const mayManage = hasRole(user.role, 'administrator');
  const [users, credentials, base, images, status, metrics, configuration] = await Promise.all([
    mayManage ? listUsers() : [],
    listCredentials(),
    downloadBase(),
    imageRepository(),
    loadStatusSettings(),
    hasMetricsToken(),
    configurationSettings(),
  ]);
  return (
    <>
      <PageHeader title={t({ en: 'Settings', zh: '设置' })} />
      <div className="flex flex-col gap-5">
        <CredentialsPanel
          rows={credentials}
          mayEdit={mayManage}
          create={createCredentialAction}
          update={updateCredentialAction}
          saveAddresses={saveAddressesAction}
          remove={deleteCredentialAction}
        />
        {mayManage ? (
          <UsersPanel
            rows={users}
            clusters={await grantableClusters()}
            ownId={user.id}
            create={createUserAction}
            update={updateUserAction}
            remove={deleteUserAction}
          />
        ) : null}
        <SignInSection user={user}>
          <OwnPasswordPanel change={changeOwnPasswordAction} />
        </SignInSection>
        <DownloadPanel base={base} images={images} mayEdit={mayManage} save={saveDownloadBaseAction} />
        <StatusPanel value={status} mayEdit={mayManage} save={saveStatusSettingsAction} />
        <ConfigurationPanel
          value={configuration}
          mayEdit={mayManage}
          save={saveConfigurationSettingsAction}
        />
        <TokensSection />
        {mayManage ? <LinkedPagesPanel /> : null}
        {mayManage ? (
          <HealthPanel failing={jobStates().filter(({ health }) => health === 'failing').length} />
        ) : null}
        {mayManage ? (
          <MetricsPanel
            enabled={metrics}
            create={createMetricsTokenAction}
            remove={removeMetricsTokenAction}
          />
        ) : null}
      </div>
    </>
  );
}
