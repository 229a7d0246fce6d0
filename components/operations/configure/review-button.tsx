'use client';

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { post } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import type { InputOf, ResultOf } from '@/lib/api/requests';
import { countChanges } from '@/lib/core/config/edit-session';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import { useConfig } from './config-provider';

/** The requests that fetch a complete change. */
type Name = 'reviewRevert' | 'reviewDriftAdoption' | 'reviewDriftRestore' | 'reviewPromotion';

interface Props<N extends Name> {
  name: N;
  input: InputOf<N>;
  /** Runs as part of the action: the button stays busy until it finishes. */
  done: (answer: ResultOf<N>) => Promise<void>;
  /** Dialog title that describes the change. */
  title: string;
  hint?: Text | false;
  /** Its answer leaves the pending edits alone. */
  keepsEdits?: boolean;
  quiet?: boolean;
  /** The user has already asked for this on another page, so the button presses itself and then calls this. */
  onArrival?: (() => void) | undefined;
  children: ReactNode;
}

/** A button that loads a complete change for review. Asks first if that would replace pending edits. */
export function ReviewButton<N extends Name>(props: Props<N>) {
  const { name, input, done, title, hint, keepsEdits, quiet, onArrival, children } = props;
  const t = useT();
  const { view, session } = useConfig();
  const [asking, setAsking] = useState(false);
  const { changes } = countChanges(session);
  const { run, busy, error, clear } = useAction<void, void>(async () => done(await post(name, input)));
  const press = (): void => (changes > 0 && !keepsEdits ? setAsking(true) : run());
  const hasArrived = useRef(false);
  useEffect(() => {
    if (!onArrival || !view || hasArrived.current) return;
    hasArrived.current = true;
    press();
    onArrival();
  });
  return (
    <>
      <Button
        small
        title={hint ? t(hint) : undefined}
        kind={quiet ? 'quiet' : 'plain'}
        busy={busy}
        blocked={
          !view && !keepsEdits && t({ en: 'The configuration has not loaded yet.', zh: '配置尚未加载。' })
        }
        onClick={press}
      >
        {children}
      </Button>
      <ConfirmDialog
        open={asking}
        onClose={() => setAsking(false)}
        onConfirm={() => {
          setAsking(false);
          run();
        }}
        title={title}
        action={t({ en: 'Replace my edits', zh: '替换我的修改' })}
      >
        {t({
          en: `This will discard your ${counted(changes, 'unapplied edit')}.`,
          zh: `尚未应用的 ${changes} 处修改将被恢复内容替换。`,
        })}
      </ConfirmDialog>
      {error ? (
        <Dialog open onClose={clear} title={title}>
          <ErrorNotice error={error} />
        </Dialog>
      ) : null}
    </>
  );
}
