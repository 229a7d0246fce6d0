'use client';

import { useState } from 'react';
import { useFields } from '@/components/form/use-fields';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { CheckboxField, FieldGroup, TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { toggled } from '@/components/ui/toggled';
import type { LaunchCommands } from '@/lib/cluster/records/launch-decision';
import { useT } from '@/lib/core/i18n/client';
import { tooLong } from '@/lib/core/input/words';
import type { Text } from '@/lib/core/text';
import type { NodeLaunchView } from '@/lib/operations/launch-commands/view';

const NONE: LaunchCommands = { start: '', stop: '', root: false };
const MAX_LENGTH = 1000;

/** The review takes the form's place, so its errors would find no field. */
function faultOf(command: string, other: string): Text | undefined {
  if (command.length > MAX_LENGTH) return tooLong(MAX_LENGTH);
  return other && !command
    ? { en: 'Enter both commands, or neither.', zh: '请同时填写两条命令，或都留空。' }
    : undefined;
}

interface Props {
  clusterId: string;
  node: NodeLaunchView;
  onClose: () => void;
}

/** Edits how one controller or agent is stopped and started, then reviews and saves it. Mount it to open it. */
export function CommandsDialog({ clusterId, node, onClose }: Props) {
  const t = useT();
  const { controllers, rolling } = useCapabilities();
  const { alias, proposal, questions } = node;
  const form = useFields(
    { ...(node.commands ?? proposal ?? NONE), accepted: node.accepted },
    { check: ({ start, stop }) => ({ start: faultOf(start, stop), stop: faultOf(stop, start) }) },
  );
  const { accepted, ...commands } = form.values;
  const [reviewing, setReviewing] = useState(false);
  const title = t({ en: `Start and stop commands: ${alias}`, zh: `启停命令：${alias}` });
  const isFilled = Boolean(commands.start || commands.stop);
  if (reviewing)
    return (
      <OperationDialog
        kind="launch-commands"
        input={{ clusterId, nodes: [{ alias, accepted, ...(isFilled && { commands }) }] }}
        title={title}
        verb={{ en: 'Save', zh: '保存' }}
        onClose={onClose}
        form={
          <div className="flex items-center justify-between gap-4">
            <p>
              {t(
                rolling
                  ? {
                      en: 'Saving stops nothing. Afterwards, try the change with a rolling restart of this node.',
                      zh: '保存不会停止任何节点。保存后，请对该节点执行滚动重启以验证。',
                    }
                  : {
                      en: 'Saving stops nothing. Afterwards, try the change with a restart when you can afford the downtime.',
                      zh: '保存不会停止节点。保存后，请在允许停机时重启该节点以验证。',
                    },
              )}
            </p>
            <Button small onClick={() => setReviewing(false)}>
              {t({ en: 'Back', zh: '返回' })}
            </Button>
          </div>
        }
      />
    );
  const open = questions.filter(({ watchdog }) => watchdog || !isFilled);
  const labels = new Map([
    ...node.accepted.map((key): [string, string] => [key, key]),
    ...open.map(({ key, text }): [string, string] => [key, t(text)]),
  ]);
  return (
    <Dialog open wide onClose={onClose} title={title}>
      <Form form={form} onSubmit={() => setReviewing(true)}>
        <p>
          {proposal && !node.commands
            ? t({
                en: 'Deck proposes these commands for the program that runs the node. Check them before you continue.',
                zh: '以下是 Deck 根据运行该节点的程序给出的建议命令，请核对后再继续。',
              })
            : t({
                en: 'Deck runs these commands with sh, in the node’s working directory. Leave both empty to let Deck stop and start the node itself.',
                zh: 'Deck 会在节点的工作目录中用 sh 执行这些命令。两项都留空时，由 Deck 自行启停该节点。',
              })}
        </p>
        <TextField
          {...form.field('stop')}
          mono
          label={{ en: 'Stop command', zh: '停止命令' }}
          help={
            controllers
              ? {
                  en: 'It must send SIGTERM to this node only, and keep it from being restarted. An agent’s data nodes must keep running.',
                  zh: '该命令只能向此节点发送 SIGTERM，并阻止其被重新拉起。代理节点启动的数据节点须保持运行。',
                }
              : {
                  en: 'It must send SIGTERM to this server only, and keep it from being restarted.',
                  zh: '该命令只能向此节点发送 SIGTERM，并阻止其被重新拉起。',
                }
          }
        />
        <TextField
          {...form.field('start')}
          mono
          label={{ en: 'Start command', zh: '启动命令' }}
          help={{
            en: 'Everyone who can see this cluster can read the commands. Keep passwords in a script on the host.',
            zh: '所有能查看该集群的用户都能看到这些命令。密码请放在主机上的脚本中。',
          }}
        />
        <CheckboxField
          {...form.box('root')}
          label={{ en: 'Run the commands as root', zh: '以 root 身份执行命令' }}
        />
        {labels.size > 0 ? (
          <FieldGroup
            {...form.group('accepted')}
            label={{
              en: 'Tick what is harmless: it neither restarts this node nor stops other nodes with it',
              zh: '请勾选无影响的项：既不会重新拉起该节点，也不会连带停止其他节点',
            }}
          >
            {[...labels].map(([key, label]) => (
              <CheckboxField
                key={key}
                checked={accepted.includes(key)}
                onChange={() => form.set({ accepted: toggled(accepted, key) })}
                label={label}
              />
            ))}
          </FieldGroup>
        ) : null}
        <DialogFooter onClose={onClose}>
          <Button type="submit" kind="primary">
            {t({ en: 'Review', zh: '检查' })}
          </Button>
        </DialogFooter>
      </Form>
    </Dialog>
  );
}
