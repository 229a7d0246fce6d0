'use client';

import { Zap } from 'lucide-react';
import { useState } from 'react';
import { useFields } from '@/components/form/use-fields';
import { useBegin } from '@/components/operations/review/use-begin';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, FieldGroup, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { IconButton } from '@/components/ui/icon-button';
import { Notice } from '@/components/ui/notice';
import { toggled } from '@/components/ui/toggled';
import type { Parameter } from '@/lib/core/config/catalogue';
import { checkValue } from '@/lib/core/config/value-check';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';

interface Props {
  parameter: Parameter;
  value: string;
  /** Whether `value` is an unapplied edit. */
  edited: boolean;
  /** Nodes that the setting applies to. */
  aliases: string[];
  /** Writes the value into the pending edits, for these nodes only. */
  onKeep: (value: string, aliases: string[]) => void;
  onClose: () => void;
}

/** The button that opens the dialog for the setting named `of`. */
export function OnlineButton({ of, ...rest }: Omit<Props, 'onClose'> & { of: string }) {
  const t = useT();
  const [open, setOpen] = useState(false);
  return (
    <>
      <IconButton
        icon={Zap}
        label={t({ en: `Set ${of} now, without a restart`, zh: `不重启立即设置 ${of}` })}
        title={t({ en: 'Set now without restart', zh: '不重启立即设置' })}
        onClick={() => setOpen(true)}
      />
      {open ? <OnlineDialog {...rest} onClose={() => setOpen(false)} /> : null}
    </>
  );
}

/** Sets a parameter on running nodes, and optionally in the configuration too. */
function OnlineDialog({ parameter, value, edited, aliases, onKeep, onClose }: Props) {
  const t = useT();
  const { clusterId, update, openReview } = useConfig();
  const form = useFields(
    { value, aliases },
    {
      check(now) {
        const found = now.value ? checkValue(parameter, now.value) : undefined;
        return {
          value: found?.certain && found.text,
          aliases: now.aliases.length === 0 && {
            en: 'Select at least one node.',
            zh: '请至少选择一个节点。',
          },
        };
      },
    },
  );
  const setting = useBegin();
  const { name } = parameter;
  const typed = form.values.value;
  const problem = typed ? checkValue(parameter, typed) : undefined;
  const chosen = aliases.filter((alias) => form.values.aliases.includes(alias));
  const isAll = chosen.length === aliases.length;
  const isStored = !edited && value !== '' && typed === value;
  const setNow = () =>
    setting.begin('set-online', { clusterId, aliases: chosen, name, value: form.checked().value });
  const setAndSave = () => {
    onKeep(form.checked().value, chosen);
    update((before) => ({ ...before, online: true }));
    onClose();
    openReview();
  };
  // It takes this dialog's place, because closing a nested dialog would close both.
  if (setting.dialog) return setting.dialog;
  return (
    <Dialog open onClose={onClose} title={t({ en: `Set ${name} without restart`, zh: `不重启设置 ${name}` })}>
      <Form form={form} onSubmit={isStored ? setNow : setAndSave}>
        <TextField
          {...form.field('value')}
          {...(problem && { error: problem.text })}
          mono
          required
          label={name}
          help={parameter.unit}
          autoComplete="off"
        />
        <FieldGroup {...form.group('aliases')} label={{ en: 'Nodes', zh: '节点' }} className="text-sm">
          {aliases.length > 2 ? (
            <CheckboxField
              small
              label={{ en: 'Select all', zh: '全选' }}
              checked={isAll}
              onChange={(all) => form.set({ aliases: all ? aliases : [] })}
            />
          ) : null}
          <div className="flex flex-wrap gap-x-4 font-mono">
            {aliases.map((alias) => (
              <CheckboxField
                key={alias}
                small
                label={alias}
                checked={chosen.includes(alias)}
                onChange={() => form.set({ aliases: toggled(chosen, alias) })}
              />
            ))}
          </div>
          {!isStored && chosen.length > 0 && !isAll ? (
            <p className="pt-1 text-sm text-muted">
              {t({ en: 'Only the selected nodes change.', zh: '只修改选中的节点。' })}
              {edited
                ? t({
                    en: ' Saving replaces your unapplied edit of this value.',
                    zh: '写入配置时，将取代您对此取值尚未应用的修改。',
                  })
                : null}
            </p>
          ) : null}
        </FieldGroup>
        <Notice>
          {isStored
            ? t({
                en: 'This value is also saved in the config file, so it still applies after a node restarts.',
                zh: '配置中已是该取值，节点重启后仍然有效。',
              })
            : t({
                en: 'The value takes effect now, but is lost when a node restarts unless you also save it in the configuration.',
                zh: '在运行中的节点上设置的取值立即生效，但节点重启后丢失。如需保留，请同时写入配置。',
              })}
        </Notice>
        <ErrorNotice error={setting.error} />
        <div className="flex flex-wrap justify-end gap-2">
          <Button
            type={isStored ? 'submit' : 'button'}
            onClick={isStored ? undefined : () => form.ifValid(setNow)}
            kind={isStored ? 'primary' : 'plain'}
            busy={setting.busy}
          >
            {isStored ? t({ en: 'Set now', zh: '立即设置' }) : t({ en: 'Set now only', zh: '仅立即设置' })}
          </Button>
          {isStored ? null : (
            <Button kind="primary" type="submit">
              {t({ en: 'Set now and save', zh: '立即设置并写入配置' })}
            </Button>
          )}
        </div>
      </Form>
    </Dialog>
  );
}
