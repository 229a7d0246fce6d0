'use client';

import { useState } from 'react';
import { NumberField } from '@/components/form/number-field';
import { useAction } from '@/components/form/use-action';
import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { useCloseDialog } from '@/components/ui/dialog-button';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { CheckboxField, SelectField, TextAreaField, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { Notice } from '@/components/ui/notice';
import { hostFieldProblem } from '@/lib/core/errors/symptoms';
import { useT } from '@/lib/core/i18n/client';
import type { ForwardingView } from '@/lib/platform/syslog/schemas';

const blank = { enabled: true, host: '', port: 6514, tls: true, ca: '', clientCert: '' };

export function SyslogForm({ view }: { view: ForwardingView | null }) {
  const t = useT();
  const close = useCloseDialog();
  const [isReceived, setReceived] = useState(false);
  const { enabled, host, port, tls, framing = 'octet-counting', ca, clientCert } = { ...blank, ...view };
  const form = useRequestForm('setAuditForwarding', {
    values: { enabled, host, port, tls, framing, ca, clientCert, clientKey: '', sendHistory: false },
    read: view?.saved ?? null,
    check: (values) => ({ host: hostFieldProblem(values.host) }),
    done: close,
    success: { en: 'Saved.', zh: '已保存。' },
  });
  const { field, box, values } = form;
  const testing = useAction('testAuditForwarding', { done: () => setReceived(true) });
  const start = (send: () => void) => () => {
    setReceived(false);
    testing.clear();
    send();
  };
  const pem = { mono: true, rows: 3, spellCheck: false, autoComplete: 'off' };
  return (
    <Form form={form} onSubmit={start(form.send)}>
      <div className="grid grid-cols-[1fr_8rem] gap-3">
        <TextField label={{ en: 'Host', zh: '主机' }} mono required {...field('host')} />
        <NumberField label={{ en: 'TCP port', zh: 'TCP 端口' }} required {...field('port')} />
      </div>
      <SelectField
        label={{ en: 'Framing', zh: '分帧方式' }}
        help={{
          en: 'rsyslog accepts both. Choose one message per line if the server joins messages or shows a number before each, as Logstash does.',
          zh: 'rsyslog 两种都支持。若服务器把多条消息连在一起，或每条消息前多出一个数字（如 Logstash），请选择每行一条消息。',
        }}
        {...field('framing')}
      >
        <option value="octet-counting">
          {t({ en: 'Octet counting', zh: '长度前缀（octet counting）' })}
        </option>
        <option value="line">{t({ en: 'One message per line', zh: '每行一条消息' })}</option>
      </SelectField>
      <CheckboxField {...box('tls')} label={{ en: 'Use TLS', zh: '使用 TLS' }} />
      {values.tls ? (
        <>
          <TextAreaField
            label={{ en: 'CA certificate (PEM)', zh: 'CA 证书（PEM）' }}
            help={{
              en: 'Leave empty to trust public certificate authorities.',
              zh: '留空则信任公共证书颁发机构。',
            }}
            {...pem}
            {...field('ca')}
          />
          <TextAreaField
            label={{ en: 'Client certificate (PEM)', zh: '客户端证书（PEM）' }}
            help={{
              en: 'Needed only if the syslog server requires a client certificate.',
              zh: '仅在 syslog 服务器要求客户端证书时填写。',
            }}
            {...pem}
            {...field('clientCert')}
          />
          {values.clientCert ? (
            <TextAreaField
              label={{ en: 'Client key (PEM)', zh: '客户端私钥（PEM）' }}
              help={
                view?.clientCert && {
                  en: 'Leave empty to keep the saved client key.',
                  zh: '留空则保留已保存的私钥。',
                }
              }
              {...pem}
              {...field('clientKey')}
            />
          ) : null}
        </>
      ) : null}
      <CheckboxField
        {...box('sendHistory')}
        label={{ en: 'Also send all earlier entries', zh: '同时发送全部历史记录' }}
      />
      <CheckboxField {...box('enabled')} label={{ en: 'Enabled', zh: '启用' }} />
      {isReceived ? (
        <Notice kind="ok">
          {t({
            en: 'The syslog server received two test messages. If it does not show them as two, change the framing.',
            zh: 'syslog 服务器已收到两条测试消息。若服务器上显示的不是两条，请更改分帧方式。',
          })}
        </Notice>
      ) : null}
      <DialogFooter
        onClose={close}
        error={form.error ?? testing.error}
        aside={
          <Button busy={testing.busy} onClick={start(() => form.ifValid(() => testing.run(form.checked())))}>
            {t({ en: 'Test', zh: '测试' })}
          </Button>
        }
      >
        <Button type="submit" kind="primary" busy={form.busy}>
          {t({ en: 'Save', zh: '保存' })}
        </Button>
      </DialogFooter>
    </Form>
  );
}
