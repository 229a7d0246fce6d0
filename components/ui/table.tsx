import type { ReactNode, TdHTMLAttributes, ThHTMLAttributes } from 'react';
import { cx } from './cx';

interface Props {
  label: string;
  /** If set, the children are the rows. Otherwise the children supply the table's head and body. */
  heads?: string[];
  bodyClass?: string;
  children: ReactNode;
}

export function Table({ label, heads, bodyClass, children }: Props) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
    <section className="overflow-x-auto" aria-label={label} tabIndex={0}>
      <table className="w-full border-collapse text-left">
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
        'border-line border-b bg-raised px-3 py-1.5 font-medium text-[13px] text-muted whitespace-nowrap',
        className,
      )}
      {...rest}
    />
  );
}

export function Td({ className, ...rest }: TdHTMLAttributes<HTMLTableCellElement>) {
  return <td className={cx('border-line border-b px-3 py-1.5 align-top', className)} {...rest} />;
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
