'use client';

import { type ReactNode, useEffect } from 'react';
import { addressOf } from '@/components/form/requests';
import { useFields } from '@/components/form/use-fields';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { buttonClass } from '@/components/ui/button';
import type { Dialog } from '@/components/ui/dialog';
import {
  FIRST_ACCOUNT,
  madePassword,
  type PasswordRules,
  passwordRules,
} from '@/lib/cluster/records/password';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { InputOf } from '@/lib/registry/kinds';
import { DeployOptionFields } from './deploy-options';
import { PasswordField } from './password-field';
import { useStartChoices } from './wizard-edits';

type Props = Pick<InputOf<'deploy'>, 'clusterId' | 'until'> & {
  rules?: PasswordRules | undefined;
  verb: Text;
  frame?: typeof Dialog;
  onClose: () => void;
};

/** The plan of a deployment, and the password and options that a new cluster gets. */
export default function DeployReview({ clusterId, until, rules, verb, frame, onClose }: Props): ReactNode {
  const t = useT();
  const { earlier, keep, submitted } = useStartChoices();
  const rulesKey = JSON.stringify(rules);
  const form = useFields({
    password: (rules && earlier.rulesKey === rulesKey && earlier.password) || {
      value: madePassword(rules ?? passwordRules()),
      isSaved: false,
    },
    options: rules && earlier.options,
    note: rules && earlier.note,
  });
  const { options, note } = form.values;
  const choices = rules && JSON.stringify({ rulesKey, ...form.values });
  useEffect(() => {
    if (choices) keep(JSON.parse(choices));
  }, [keep, choices]);
  const declined = options && Object.keys(options).join();
  return (
    <OperationDialog
      kind="deploy"
      input={{ clusterId, until, proposed: true, options }}
      fields={form}
      aside={(shown) => (shown?.password === 'random' ? { password: form.checked().password.value } : {})}
      note={note}
      onNote={(typed) => form.set({ note: typed })}
      title={t(verb)}
      verb={verb}
      {...(frame && { frame })}
      tools={
        <a
          className={buttonClass('plain', true)}
          href={addressOf('downloadDeployScript', { clusterId, until, declined })}
          download
        >
          {t({ en: 'Download as shell script', zh: '导出为脚本' })}
        </a>
      }
      {...(rules && { onBegun: submitted })}
      onClose={onClose}
    >
      {({ password: source, options: states }) => (
        <div className="flex flex-col gap-3 empty:hidden">
          {source === 'random' ? <PasswordField user={FIRST_ACCOUNT.user} form={form} /> : null}
          {states ? (
            <DeployOptionFields
              states={states}
              value={options}
              onChange={(chosen) => form.set({ options: chosen })}
            />
          ) : null}
        </div>
      )}
    </OperationDialog>
  );
}
