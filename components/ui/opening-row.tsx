'use client';

import { ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Td } from './table';

interface Props {
  /** Names the row, and opens it. It takes the spare width and is cut to one line, so it must hold no link or button. */
  title: ReactNode;
  /** The cells in front of the title. */
  before?: ReactNode;
  /** The cells after the title. */
  children?: ReactNode;
  details: ReactNode;
  /** The number of the table's columns. */
  columns: number;
  startsOpen?: boolean | undefined;
}

/** A table row of one line, with its details below it on demand. */
export function OpeningRow({ title, before, children, details, columns, startsOpen }: Props): ReactNode {
  const [open, setOpen] = useState(startsOpen ?? false);
  const Chevron = open ? ChevronDown : ChevronRight;
  return (
    <>
      <tr className="*:align-middle md:whitespace-nowrap">
        {before}
        <Td phone="wide" className="w-full min-w-40 max-w-0">
          <button
            type="button"
            aria-expanded={open}
            onClick={() => setOpen(!open)}
            className="flex w-full min-w-0 items-center gap-1 text-left hover:text-accent max-md:min-h-[44px]"
          >
            <Chevron aria-hidden className="size-4 shrink-0 text-muted" />
            <span className={open ? 'min-w-0 whitespace-normal break-words' : 'truncate'}>{title}</span>
          </button>
        </Td>
        {children}
      </tr>
      {open ? (
        <tr>
          <Td colSpan={columns} phone="wide" className="bg-raised">
            {/* Without a width of its own, wide content cannot stretch the table. */}
            <div className="flex w-0 min-w-full flex-col gap-2 break-words py-1">{details}</div>
          </Td>
        </tr>
      ) : null}
    </>
  );
}
