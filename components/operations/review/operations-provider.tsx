'use client';

import { createContext, type ReactNode, useContext, useMemo, useState } from 'react';
import type { Action } from '@/components/form/use-action';
import type { PageOptions } from '@/lib/change-control/schemas';
import type { ControlledReview } from '@/lib/change-control/start';
import type { Consent } from '@/lib/operations/operation';
import type { InputOf, Kind } from '@/lib/registry/kinds';
import type { PlanPreview } from '@/lib/runs/outline-view';
import { type StartAction, useStart } from './use-start';

export interface Asked {
  kind: Kind;
  /** The `InputOf` for this kind. The server parses it. */
  input: { clusterId: string };
}

/** The server actions behind all operations. The layout passes them in. */
export interface OperationActions {
  review: Action<Asked, ControlledReview>;
  dryRun: Action<Asked, PlanPreview>;
  begin: StartAction<Asked & { consent: Consent }>;
  fixHost: Action<{ hostId: string; fix: string }, void>;
}

type Operations = OperationActions & { show: (dialog: ReactNode) => void };

const OperationsContext = createContext<Operations | undefined>(undefined);

interface Props {
  actions: OperationActions;
  children: ReactNode;
}

export function OperationsProvider({ actions, children }: Props) {
  const [dialog, show] = useState<ReactNode>();
  const value = useMemo(() => ({ ...actions, show }), [actions]);
  return (
    <OperationsContext value={value}>
      {children}
      {dialog}
    </OperationsContext>
  );
}

/** Returns the server actions that operate the cluster whose pages are open. */
export function useOperations(): Operations {
  const value = useContext(OperationsContext);
  if (!value) throw new Error('outside of OperationsProvider');
  return value;
}

/** Starts an operation, calls `begun`, and opens its run. Consent can be omitted for operations that need none. */
export function useBegin(handlers: { begun?: (() => void) | undefined; refused?: () => void } = {}) {
  const { begin: action, show } = useOperations();
  const { run, busy, error, clear } = useStart(action, { ...handlers, show });
  const begin = <K extends Kind>(
    kind: K,
    input: InputOf<K>,
    consent: Consent = { accepted: [] },
    options?: PageOptions,
  ) => run({ kind, input, consent }, options);
  return { begin, busy, error, clear };
}
