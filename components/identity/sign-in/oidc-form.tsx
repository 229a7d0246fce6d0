'use client';

import { CopyButton } from '@/components/ui/copy-button';
import { CheckboxField, TextField } from '@/components/ui/field';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import type { OidcConfig } from '@/lib/identity/sign-in/schemas';
import { ProviderForm, type ProviderProps } from './provider-form';

const defaults: OidcConfig = {
  label: '',
  issuer: '',
  ca: '',
  clientId: '',
  scopes: '',
  nameClaim: 'preferred_username',
  groupsClaim: 'groups',
  askConsent: true,
  mappings: [],
};

export function OidcForm({ redirectUri, ...props }: ProviderProps & { redirectUri: string }) {
  const t = useT();
  return (
    <ProviderForm
      {...props}
      id="oidc"
      defaults={defaults}
      secretLabel={{ en: 'Client secret', zh: '客户端密钥' }}
      groupExample="deck-operators"
    >
      {(form, { secretField, caField }) => (
        <>
          <Panel title={t({ en: 'Provider', zh: '身份提供方' })}>
            <div className="grid grid-cols-2 gap-3 p-4">
              <div className="col-span-full">
                <p className="font-medium">{t({ en: 'Redirect URI', zh: '回调地址' })}</p>
                <p className="flex items-center gap-1 font-mono text-sm">
                  {redirectUri}
                  <CopyButton text={redirectUri} />
                </p>
                <p className="text-sm text-muted">
                  {t({
                    en: 'Register this redirect URI with the identity provider. If the URI does not start with the address at which users open Deck, correct the DECK_URL environment variable first.',
                    zh: '请在身份提供方登记此回调地址。如果它不是以用户访问 Deck 的地址开头，请先更正环境变量 DECK_URL。',
                  })}
                </p>
              </div>
              <TextField
                label={{ en: 'Issuer', zh: 'Issuer 地址' }}
                placeholder="https://sso.example.com/realms/staff"
                mono
                required
                {...form.field('config.issuer')}
              />
              <TextField
                label={{ en: 'Name on the sign-in page (optional)', zh: '登录页显示的名称（可选）' }}
                {...form.field('config.label')}
              />
              {caField}
              <TextField
                label={{ en: 'Client ID', zh: '客户端 ID' }}
                mono
                required
                autoComplete="off"
                {...form.field('config.clientId')}
              />
              {secretField}
            </div>
          </Panel>
          <Panel title={t({ en: 'Claims and scopes', zh: '声明与 Scope' })}>
            <div className="grid grid-cols-2 gap-3 p-4">
              <TextField
                label={{ en: 'User name claim', zh: '用户名声明' }}
                mono
                required
                {...form.field('config.nameClaim')}
              />
              <TextField
                label={{ en: 'Groups claim', zh: '用户组声明' }}
                help={{
                  en: 'Use dots for a nested claim, such as realm_access.roles.',
                  zh: '嵌套的声明用点号分隔，例如 realm_access.roles。',
                }}
                mono
                required
                {...form.field('config.groupsClaim')}
              />
              <TextField
                className="col-span-full"
                label={{ en: 'Scopes', zh: '请求的 Scope' }}
                help={{
                  en: 'If you leave this field empty, Deck requests these scopes when the provider supports them: profile, email, groups and offline_access.',
                  zh: '留空时，Deck 会请求以下 Scope（仅限身份提供方支持的）：profile、email、groups 和 offline_access。',
                }}
                mono
                {...form.field('config.scopes')}
              />
              <div className="col-span-full">
                <CheckboxField
                  {...form.box('config.askConsent')}
                  label={{ en: 'Ask for consent at every sign-in', zh: '每次登录时请求用户授权' }}
                />
                <p className="text-sm text-muted">
                  {t({
                    en: 'Some identity providers issue a refresh token only if the user is asked for consent at sign-in. Turn this option off for Microsoft Entra ID.',
                    zh: '部分身份提供方仅在用户授权后才签发刷新令牌。使用 Microsoft Entra ID 时请关闭此项。',
                  })}
                </p>
              </div>
            </div>
          </Panel>
        </>
      )}
    </ProviderForm>
  );
}
