'use client';

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, TextAreaField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useToast } from '@/components/ui/toast';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { limitsOf } from '@/lib/identity/sign-in/limits';
import type { ProviderView } from '@/lib/identity/sign-in/providers';
import type { TestReport } from '@/lib/identity/sign-in/report';
import type { Configs, ProviderId } from '@/lib/identity/sign-in/schemas';
import { AccessLossDialog } from './access-loss-dialog';
import { LimitsPanel } from './limits-panel';
import { addMapping, MappingPanel } from './mapping-panel';
import type { ProviderFields, ProviderValues } from './provider-values';
import { TestResult } from './test-result';

export interface ProviderProps {
  view?: ProviderView<Configs[ProviderId]>;
  clusters: { id: string; name: string }[];
  /** What a save replaces. */
  saved: object | null;
}

interface Props extends ProviderProps {
  id: ProviderId;
  defaults: Configs[ProviderId];
  secretLabel: Text;
  groupExample: string;
  children: (form: ProviderFields, shared: { secretField: ReactNode; caField: ReactNode }) => ReactNode;
}

/** What the LDAP and OpenID Connect forms share: the secret, the CA, the roles, Test and Save. */
export function ProviderForm(props: Props): ReactNode {
  const { id, view, clusters, secretLabel, groupExample, children } = props;
  const t = useT();
  const toast = useToast();
  const [report, setReport] = useState<TestReport>();
  const [losing, setLosing] = useState<string[]>([]);
  const config = view?.config ?? props.defaults;
  const form = useRequestForm(id === 'ldap' ? 'saveLdap' : 'saveOidc', {
    values: { enabled: view?.enabled ?? true, config, secret: '', testUser: '' } as ProviderValues,
    input: (values) => ({ ...values, confirmed: losing.length > 0 }),
    read: props.saved,
    failed: () => setLosing([]),
    done: (result) => {
      setLosing(result.losing);
      if (result.losing.length > 0) return;
      form.set({ secret: '' });
      toast('ok', t({ en: 'Saved.', zh: '已保存。' }));
    },
  });
  const test = useAction(id === 'ldap' ? 'testLdap' : 'testOidc', { done: setReport });
  const error = form.error ?? test.error;
  const outcome = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (report || (error && !error.fields)) outcome.current?.scrollIntoView({ block: 'nearest' });
  }, [report, error]);
  const runTest = () => {
    setReport(undefined);
    form.ifValid(() => test.run(form.checked()));
  };
  const save = () => {
    test.clear();
    form.send();
  };
  const secretField = (
    <TextField
      {...form.field('secret')}
      label={secretLabel}
      type="password"
      autoComplete="new-password"
      help={
        view?.hasSecret && {
          en: 'Leave this field empty to keep the stored password or secret.',
          zh: '留空则沿用已保存的值。',
        }
      }
    />
  );
  const caField = (
    <TextAreaField
      {...form.field('config.ca')}
      className="col-span-full"
      label={{ en: 'CA certificate', zh: 'CA 证书' }}
      help={{
        en: 'Paste your company’s CA certificates in PEM format. Leave this field empty if a public CA signed the server’s certificate.',
        zh: '请粘贴企业 CA 证书（PEM 格式）。服务器证书由公共 CA 签发时可留空。',
      }}
      mono
      rows={3}
      placeholder="-----BEGIN CERTIFICATE-----"
    />
  );
  return (
    <>
      <Form form={form} className="flex max-w-5xl flex-col gap-5" onSubmit={save}>
        <CheckboxField
          {...form.box('enabled')}
          label={{ en: 'Let users sign in this way', zh: '允许用户通过此方式登录' }}
        />
        {children(form, { secretField, caField })}
        <MappingPanel form={form} clusters={clusters} example={groupExample} />
        <LimitsPanel form={form} />
        <div className="flex items-end gap-2">
          {id === 'ldap' ? (
            <TextField
              {...form.field('testUser')}
              label={{ en: 'User to look up in the test (optional)', zh: '测试时查询的用户（可选）' }}
              autoComplete="off"
              onKeyDown={(event) => {
                if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
                event.preventDefault();
                runTest();
              }}
            />
          ) : null}
          <Button busy={test.busy} onClick={runTest}>
            {t({ en: 'Test', zh: '测试' })}
          </Button>
          <Button type="submit" kind="primary" busy={form.busy}>
            {t({ en: 'Save', zh: '保存' })}
          </Button>
        </div>
        <div aria-live="polite" ref={outcome}>
          <ErrorNotice error={error} />
          {report ? <TestResult report={report} addGroup={(group) => addMapping(form, group)} /> : null}
        </div>
      </Form>
      <AccessLossDialog
        losing={losing}
        graceDays={limitsOf(form.values.config).revokeAfterDays}
        busy={form.busy}
        onClose={() => setLosing([])}
        onConfirm={save}
      />
    </>
  );
}
