'use client';

import { ChevronDown } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { FindingList } from '@/components/ui/finding-list';
import { useT } from '@/lib/core/i18n/client';
import { withSentence } from '@/lib/core/text';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { HostState } from './host-state';

/** A host's state in a wrapping row. Its last failure, warnings and errors open on a line of their own. */
export function HostFindings({ host }: { host: HostRow }): ReactNode {
  const t = useT();
  const [open, setOpen] = useState(false);
  const findings = host.findings.filter(({ severity }) => severity !== 'info');
  return (
    <>
      {findings.length === 0 && !host.lastError ? (
        <HostState host={host} />
      ) : (
        <button
          type="button"
          aria-expanded={open}
          className="group flex min-h-6 items-center gap-1"
          onClick={() => setOpen(!open)}
        >
          <HostState host={host} />
          <ChevronDown aria-hidden className="size-4 text-muted group-aria-expanded:rotate-180" />
        </button>
      )}
      {open && !host.lastError ? (
        <div className="order-last w-full">
          <FindingList findings={findings} />
        </div>
      ) : null}
      {open && host.lastError ? (
        <p className="order-last w-full pb-2 text-sm text-muted">
          {t(withSentence(host.lastError.text, host.lastError.remedy))}
        </p>
      ) : null}
    </>
  );
}
