'use client';

import { useFields } from '@/components/form/use-fields';
import { LostTables } from '@/components/operations/cluster-actions/lost-tables';
import { DocumentDiffs } from '@/components/operations/configure/document-diffs';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Badge, type Tone } from '@/components/ui/badge';
import { CheckboxField, TextField } from '@/components/ui/field';
import { Panel } from '@/components/ui/panel';
import { revertNote } from '@/lib/cluster/revisions/notes';
import type { RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type ChangeMethod, changeMethod, type NodeChange } from '@/lib/core/topology/change-nodes';
import { isWorker, nodesOf } from '@/lib/core/topology/nodes';
import type { SetupView } from '@/lib/operations/scaling/schemas';
import type { InputOf, ShownOf } from '@/lib/registry/kinds';
import { RestoredParts } from './restored-parts';

/** What to revert to: an earlier revision, or the nodes before an interrupted change. Or the change to finish. */
export type Back = Pick<InputOf<'setup'>, 'revertOf' | 'undoes' | 'finishes'>;

interface Props extends Back {
  view: SetupView;
  /** The current user's role. */
  role: RoleName;
  nodeChange: NodeChange;
  title?: Text;
  onBegun?: () => void;
  onClose: () => void;
}

const ways: Record<ChangeMethod, { tone: Tone; text: Text }> = {
  online: { tone: 'running', text: { en: 'online, no downtime', zh: '在线执行，不中断服务' } },
  restart: {
    tone: 'attention',
    text: { en: 'takes effect when the controllers restart', zh: '控制节点重启后生效' },
  },
  'full-stop': {
    tone: 'attention',
    text: { en: 'requires stopping the whole cluster', zh: '需停止整个集群' },
  },
};

/** Reviews the change and its options, then starts it as a run. Mount it to open it. */
export default function ChangeDialog(props: Props) {
  const { view, role, nodeChange, revertOf, undoes, finishes, onBegun, onClose } = props;
  const t = useT();
  const { clusterId } = view;
  const { hosts, add, remove, ha, addresses } = nodeChange;
  const more = { addresses, revertOf, undoes, finishes };
  // A revert brings its own lines.
  const settings = (revertOf ?? undoes ?? finishes) === undefined ? nodeChange.settings : undefined;
  // A running node hands over its replicas before it is removed.
  const leaving = nodesOf(view.spec, 'datanode')
    .map(({ alias }) => alias)
    .filter(
      (alias) =>
        remove.includes(alias) && !add.some((node) => node.alias === alias) && !view.online?.includes(alias),
    );
  const form = useFields({ rehearse: ha, start: true, restarts: false, password: '' });
  const { rehearse, start, restarts, password } = form.values;
  const restart = restarts ? 'rolling' : 'later';
  return (
    <OperationDialog
      kind="setup"
      input={{ clusterId, hosts, add, remove, settings, ha, rehearse, start, restart, note: '', ...more }}
      aside={password ? { password } : {}}
      note={revertOf === undefined ? '' : t(revertNote(revertOf))}
      title={t(props.title ?? { en: 'Change the nodes', zh: '变更节点' })}
      verb={rehearse ? { en: 'Rehearse', zh: '开始演练' } : { en: 'Apply this change', zh: '执行变更' }}
      danger={remove.length > 0 && !addresses}
      // After its rehearsal the change is still pending.
      onBegun={rehearse ? undefined : onBegun}
      onClose={onClose}
      fields={form}
      form={(shown) => (
        <>
          {ha ? (
            <CheckboxField {...form.box('rehearse')}>
              {t({
                en: 'Rehearsal only: enable high availability, check that it works, then return to a single controller',
                zh: '仅演练：启用高可用并验证，然后回退到单控制节点',
              })}
            </CheckboxField>
          ) : null}
          {add.some(isWorker) && changeMethod(view.spec, nodeChange).way !== 'full-stop' ? (
            <CheckboxField {...form.box('start')}>
              {t({ en: 'Start the new data and compute nodes', zh: '启动新的数据节点和计算节点' })}
            </CheckboxField>
          ) : null}
          {shown?.restart.length ? (
            <CheckboxField {...form.box('restarts', 'restart')}>
              {t({
                en: 'Restart the controllers now, one at a time. If you clear this box, you must restart them later',
                zh: '立即逐个重启控制节点；若不勾选，须稍后自行重启',
              })}
            </CheckboxField>
          ) : null}
          {shown?.account && role !== 'administrator' ? (
            <TextField
              {...form.field('password')}
              className="max-w-sm"
              label={{
                en: `Password of ${shown.account} on the cluster`,
                zh: `集群账户 ${shown.account} 的密码`,
              }}
              help={{
                en: 'Deck needs this password to sign in to the new nodes. For security, only an administrator can let Deck send the saved password to a new address. Type the password, or ask an administrator to apply this change.',
                zh: 'Deck 需要此密码登录新节点。为安全起见，新地址经管理员确认之前，Deck 不会向其发送已保存的密码。请输入密码，或请管理员执行此变更。',
              }}
              type="password"
              required
              autoComplete="off"
            />
          ) : null}
          {leaving.length > 0 ? <LostTables clusterId={clusterId} nodes={leaving} /> : null}
        </>
      )}
    >
      {(shown) => (
        <>
          <div>
            <Badge tone={ways[shown.way].tone}>{t(ways[shown.way].text)}</Badge>
          </div>
          {shown.left && revertOf ? (
            <RestoredParts revision={revertOf} nodeChange={nodeChange} left={shown.left} />
          ) : null}
          <Meaning {...shown} />
          {shown.diffs.length > 0 ? (
            <Panel title={t({ en: 'Configuration', zh: '配置变更' })}>
              <DocumentDiffs diffs={shown.diffs} />
            </Panel>
          ) : null}
        </>
      )}
    </OperationDialog>
  );
}

function Meaning({ meaning, restart }: Pick<ShownOf<'setup'>, 'meaning' | 'restart'>) {
  const t = useT();
  const later = {
    en: `These nodes need a restart afterwards: ${restart.join(', ')}.`,
    zh: `之后需要重启：${restart.join('、')}。`,
  };
  return (
    <Panel title={t({ en: 'Impact', zh: '影响' })}>
      <ul className="list-disc py-2 pr-4 pl-9">
        {[...meaning, ...(restart.length > 0 ? [later] : [])].map((text) => (
          <li key={text.en}>{t(text)}</li>
        ))}
      </ul>
    </Panel>
  );
}
