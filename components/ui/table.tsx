import type { ReactNode, TdHTMLAttributes, ThHTMLAttributes } from 'react';
import { cx } from './cx';

interface Props {
  label: string;
  /** If set, the children are the rows. Otherwise the children supply the table's head and body. */
  heads?: string[];
  bodyClass?: string;
  /** On a phone, shows each row as a card. Other tables scroll sideways. */
  stack?: boolean;
  /** In a narrow window, shows each row as a card with `heads` as labels. The default for 7 to 10 columns. */
  wide?: boolean;
  children: ReactNode;
}

export function Table({ label, heads, bodyClass, stack, wide, children }: Props) {
  const labels = (wide ?? (heads && heads.length >= 7 && heads.length <= 10)) ? heads : undefined;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
    <section className="relative overflow-x-auto" aria-label={label} tabIndex={0}>
      <table
        // Stacked rows without `heads` bring their own labels.
        data-wide={labels || (stack && !heads) ? true : undefined}
        style={
          labels && Object.fromEntries(labels.map((head, at) => [`--head-${at + 1}`, JSON.stringify(head)]))
        }
        data-stack={stack || undefined}
        className="w-full border-collapse text-left"
      >
        {heads ? <TableHead heads={heads} /> : null}
        {heads ? <tbody className={bodyClass}>{children}</tbody> : children}
      </table>
    </section>
  );
}

export function Th({ className, ...rest }: ThHTMLAttributes<HTMLTableCellElement>) {
  return (
    <th
      scope="col"
      className={cx(
        'border-line border-b bg-raised px-3 py-1.5 font-medium text-sm text-muted whitespace-nowrap',
        className,
      )}
      {...rest}
    />
  );
}

interface CellProps extends TdHTMLAttributes<HTMLTableCellElement> {
  /** In a stacked row, the cell takes a whole line or is left out. */
  phone?: 'wide' | 'hidden' | undefined;
  /** In a stacked row, names a value that is unclear without its column header. */
  label?: string;
}

export function Td({ className, phone, label, ...rest }: CellProps) {
  return (
    <td
      data-phone={phone}
      data-label={label}
      className={cx('border-line border-b px-3 py-1.5 align-top', className)}
      {...rest}
    />
  );
}

/** A row of column headers. */
function TableHead({ heads }: { heads: string[] }) {
  return (
    <thead>
      <tr>
        {heads.map((head) => (
          <Th key={head}>{head}</Th>
        ))}
      </tr>
    </thead>
  );
}
