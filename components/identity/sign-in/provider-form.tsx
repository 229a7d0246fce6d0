'use client';

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { fieldsOf } from '@/components/form/fields-of';
import { type Action, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, TextAreaField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useToast } from '@/components/ui/toast';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type Limits, limitsOf } from '@/lib/identity/sign-in/limits';
import type { ProviderView } from '@/lib/identity/sign-in/providers';
import type { TestReport } from '@/lib/identity/sign-in/report';
import type { Mapping, ProviderInput } from '@/lib/identity/sign-in/schemas';
import { AccessLossDialog } from './access-loss-dialog';
import { LimitsPanel } from './limits-panel';
import { MappingPanel, newMapping } from './mapping-panel';
import { TestResult } from './test-result';

export interface ProviderProps<Config> {
  view?: ProviderView<Config>;
  clusters: { id: string; name: string }[];
  /** What a save replaces. */
  saved: object | null;
}

/** What a provider needs to lay out its own fields. */
interface Parts<Config> {
  config: Config;
  set: (change: Partial<Config>) => void;
  field: ReturnType<typeof fieldsOf<Config>>;
  secretField: ReactNode;
  caField: ReactNode;
}

interface Props<Config> extends Omit<ProviderProps<Config>, 'saved'> {
  save: Action<ProviderInput<Config>, { losing: string[] }>;
  test: Action<ProviderInput<Config>, TestReport>;
  defaults: Config;
  secretLabel: Text;
  groupExample: string;
  /** The test can look up a user's groups. */
  findsUsers?: boolean;
  children: (parts: Parts<Config>) => ReactNode;
}

function CaField({ value, onChange }: { value: string; onChange: (ca: string) => void }) {
  const t = useT();
  return (
    <TextAreaField
      field="ca"
      className="col-span-full"
      label={t({ en: 'CA certificate', zh: 'CA 证书' })}
      help={t({
        en: 'Paste your company’s CA certificates in PEM format. Leave this field empty if a public CA signed the server’s certificate.',
        zh: '请粘贴企业 CA 证书（PEM 格式）。服务器证书由公共 CA 签发时可留空。',
      })}
      mono
      rows={3}
      placeholder="-----BEGIN CERTIFICATE-----"
      value={value}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

/** What the LDAP and OpenID Connect forms share: the secret, the CA, the roles, Test and Save. */
export function ProviderForm<Config extends { ca: string; mappings: Mapping[] } & Partial<Limits>>(
  props: Props<Config>,
) {
  const { view, clusters, secretLabel, groupExample, findsUsers, children } = props;
  const t = useT();
  const toast = useToast();
  const [config, setConfig] = useState(view?.config ?? props.defaults);
  const [enabled, setEnabled] = useState(view?.enabled ?? true);
  const [secret, setSecret] = useState('');
  const [testUser, setTestUser] = useState('');
  const [report, setReport] = useState<TestReport>();
  const [losing, setLosing] = useState<string[]>([]);
  const set = (change: Partial<Config>) => setConfig({ ...config, ...change });
  const input = { enabled, config, secret, testUser };
  const test = useAction(props.test, { done: setReport });
  const save = useAction(props.save, {
    failed: () => setLosing([]),
    done: (result) => {
      setLosing(result.losing);
      if (result.losing.length > 0) return;
      setSecret('');
      toast('ok', t({ en: 'Saved.', zh: '已保存。' }));
    },
  });
  const error = save.error ?? test.error;
  const outcome = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (report || error) outcome.current?.scrollIntoView({ block: 'nearest' });
  }, [report, error]);
  const runTest = () => {
    setReport(undefined);
    save.clear();
    test.run(input);
  };
  const runSave = (confirmed: boolean) => {
    test.clear();
    save.run({ ...input, confirmed });
  };
  const secretField = (
    <TextField
      field="secret"
      label={t(secretLabel)}
      type="password"
      autoComplete="new-password"
      help={
        view?.hasSecret &&
        t({
          en: 'Leave this field empty to keep the stored password or secret.',
          zh: '留空则沿用已保存的值。',
        })
      }
      value={secret}
      onChange={(event) => setSecret(event.target.value)}
    />
  );
  const caField = <CaField value={config.ca} onChange={(ca) => setConfig({ ...config, ca })} />;
  const setMappings = (mappings: Mapping[]) => setConfig({ ...config, mappings });
  return (
    <>
      <Form className="flex max-w-5xl flex-col gap-5" onSubmit={() => runSave(false)}>
        <CheckboxField checked={enabled} onChange={setEnabled}>
          {t({ en: 'Let users sign in this way', zh: '允许用户通过此方式登录' })}
        </CheckboxField>
        {children({ config, set, field: fieldsOf(config, set), secretField, caField })}
        <MappingPanel
          value={config.mappings}
          onChange={setMappings}
          clusters={clusters}
          example={groupExample}
        />
        <LimitsPanel
          initial={limitsOf(view?.config)}
          onChange={(change) => setConfig({ ...config, ...change })}
        />
        <div className="flex items-end gap-2">
          {findsUsers ? (
            <TextField
              label={t({ en: 'User to look up in the test (optional)', zh: '测试时查询的用户（可选）' })}
              autoComplete="off"
              value={testUser}
              onChange={(event) => setTestUser(event.target.value)}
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
          <Button type="submit" kind="primary" busy={save.busy}>
            {t({ en: 'Save', zh: '保存' })}
          </Button>
        </div>
        <div aria-live="polite" ref={outcome}>
          <ErrorNotice error={error} />
          {report ? (
            <TestResult
              report={report}
              addGroup={(group) => setMappings([...config.mappings, newMapping(group)])}
            />
          ) : null}
        </div>
      </Form>
      <AccessLossDialog
        losing={losing}
        graceDays={limitsOf(config).revokeAfterDays}
        busy={save.busy}
        onClose={() => setLosing([])}
        onConfirm={() => runSave(true)}
      />
    </>
  );
}
