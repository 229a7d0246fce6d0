'use client';

import { Zap } from 'lucide-react';
import { useState } from 'react';
import { useBegin } from '@/components/operation/operations-provider';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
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
  /** The value currently in the configuration. */
  stored?: string | undefined;
  /** Nodes that the setting applies to. */
  aliases: string[];
  /** Writes the value into the config file that is being edited. */
  onKeep: (value: string) => void;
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
function OnlineDialog({ parameter, value, stored, aliases, onKeep, onClose }: Props) {
  const t = useT();
  const { clusterId, update, openReview } = useConfig();
  const [typed, setTyped] = useState(value);
  const [left, setLeft] = useState<string[]>([]);
  const setting = useBegin();
  const { name } = parameter;
  const problem = checkValue(parameter, typed.trim());
  const chosen = aliases.filter((alias) => !left.includes(alias));
  const isStored = stored !== undefined && typed.trim() === stored;
  const usable = chosen.length > 0 && typed.trim() !== '' && !problem?.certain;
  const blocked =
    !usable && t({ en: 'Select nodes and enter a valid value.', zh: '请选择节点并输入有效的值。' });
  return (
    <Dialog open onClose={onClose} title={t({ en: `Set ${name} without restart`, zh: `不重启设置 ${name}` })}>
      <Form
        onSubmit={() => {
          if (usable) setting.begin('set-online', { clusterId, aliases: chosen, name, value: typed.trim() });
        }}
      >
        <TextField
          mono
          label={name}
          help={parameter.unit}
          error={typed.trim() !== '' && problem ? t(problem.text) : undefined}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
          autoComplete="off"
        />
        <fieldset>
          <legend className="font-medium">{t({ en: 'Nodes', zh: '节点' })}</legend>
          <div className="flex max-h-40 flex-wrap gap-x-4 overflow-auto font-mono text-[13px]">
            {aliases.map((alias) => (
              <label key={alias} className="flex items-center gap-1.5">
                <input
                  type="checkbox"
                  checked={!left.includes(alias)}
                  onChange={() => setLeft(toggled(left, alias))}
                />
                {alias}
              </label>
            ))}
          </div>
        </fieldset>
        <Notice kind={isStored ? 'info' : 'warning'}>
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
          <Button type="submit" kind={isStored ? 'primary' : 'plain'} busy={setting.busy} blocked={blocked}>
            {isStored ? t({ en: 'Set now', zh: '立即设置' }) : t({ en: 'Set now only', zh: '仅立即设置' })}
          </Button>
          {isStored ? null : (
            <Button
              kind="primary"
              blocked={blocked}
              onClick={() => {
                onKeep(typed.trim());
                update((before) => ({ ...before, online: true }));
                onClose();
                openReview();
              }}
            >
              {t({ en: 'Set now and save', zh: '立即设置并写入配置' })}
            </Button>
          )}
        </div>
      </Form>
    </Dialog>
  );
}
