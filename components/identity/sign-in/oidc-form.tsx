'use client';

import { send } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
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

export function OidcForm({ redirectUri, ...props }: ProviderProps<OidcConfig> & { redirectUri: string }) {
  const t = useT();
  const save = useSave('saveOidc', props.saved);
  return (
    <ProviderForm
      {...props}
      save={save}
      test={(input) => send('testOidc', input)}
      defaults={defaults}
      secretLabel={{ en: 'Client secret', zh: '客户端密钥' }}
      groupExample="deck-operators"
    >
      {({ config, set, field, secretField, caField }) => (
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
                label={t({ en: 'Issuer', zh: 'Issuer 地址' })}
                placeholder="https://sso.example.com/realms/staff"
                mono
                required
                {...field('issuer')}
              />
              <TextField
                label={t({ en: 'Name on the sign-in page (optional)', zh: '登录页显示的名称（可选）' })}
                maxLength={40}
                {...field('label')}
              />
              {caField}
              <TextField
                label={t({ en: 'Client ID', zh: '客户端 ID' })}
                mono
                required
                autoComplete="off"
                {...field('clientId')}
              />
              {secretField}
            </div>
          </Panel>
          <Panel title={t({ en: 'Claims and scopes', zh: '声明与 Scope' })}>
            <div className="grid grid-cols-2 gap-3 p-4">
              <TextField
                label={t({ en: 'User name claim', zh: '用户名声明' })}
                mono
                required
                {...field('nameClaim')}
              />
              <TextField
                label={t({ en: 'Groups claim', zh: '用户组声明' })}
                help={t({
                  en: 'Use dots for a nested claim, such as realm_access.roles.',
                  zh: '嵌套的声明用点号分隔，例如 realm_access.roles。',
                })}
                mono
                required
                {...field('groupsClaim')}
              />
              <TextField
                className="col-span-full"
                label={t({ en: 'Scopes', zh: '请求的 Scope' })}
                help={t({
                  en: 'If you leave this field empty, Deck requests these scopes when the provider supports them: profile, email, groups and offline_access.',
                  zh: '留空时，Deck 会请求以下 Scope（仅限身份提供方支持的）：profile、email、groups 和 offline_access。',
                })}
                mono
                {...field('scopes')}
              />
              <div className="col-span-full">
                <CheckboxField checked={config.askConsent} onChange={(askConsent) => set({ askConsent })}>
                  {t({ en: 'Ask for consent at every sign-in', zh: '每次登录时请求用户授权' })}
                </CheckboxField>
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
