'use client'
import { useState } from 'react'
import type { ListProposal } from '@/engine/workflow/source'
import { MoreButton } from '../response/cell'
import { PaneFrame } from '../response/response-pane'
import { MORE_SIZE, PAGE_SIZE } from '../response/view'
import { sourceTexts } from '../texts'
import { payListTexts as texts } from './texts'

/** What each row pays, with the refused rows first. While a question is open, it shows only what the rows say. */
export function PaymentsTable({ rows, isDecided }: { rows: ListProposal['rows']; isDecided: boolean }) {
  const [limit, setLimit] = useState(PAGE_SIZE)
  const numbered = rows.map((row, at) => ({ ...row, at, isRefused: isDecided && row.refusal !== undefined }))
  const refused = numbered.filter(({ isRefused }) => isRefused)
  const shown = [...refused, ...numbered.filter(({ isRefused }) => !isRefused)].slice(0, limit)
  // A second column of the same addresses would push what each row pays out of view.
  const showsId = rows.some(({ id, recipient }) => id !== recipient)
  const { id: idTitle, ...titles } = texts.columns
  return (
    <PaneFrame title={texts.rows} tools={<span className="pr-2 text-ink-2 text-xs">{texts.count(rows.length, refused.length)}</span>}>
      <section
        aria-label={texts.rows}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the pane scrolls.
        tabIndex={0}
        className="min-h-0 flex-1 overflow-auto rounded-b-3 px-1.5 text-xs max-lg:max-h-[45dvh] max-lg:flex-none"
      >
        <table className="w-full border-separate border-spacing-0 whitespace-nowrap">
          <thead className="sticky top-0">
            <tr className="text-left text-ink-2 *:border-line-strong *:border-b *:bg-field *:p-1.5 *:font-medium">
              {[...(showsId ? [idTitle] : []), ...Object.values(titles), texts.pays].map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map(({ at, id, recipient, written, amount, refusal, isRefused }) => (
              <tr key={at} className="align-top *:border-line *:border-b *:p-1.5">
                {showsId && <td>{id}</td>}
                <td className="figures">{recipient}</td>
                <td className="figures">{written}</td>
                <td className={isRefused ? 'min-w-56 whitespace-normal text-bad' : 'figures'}>{isDecided && (refusal ?? amount)}</td>
              </tr>
            ))}
          </tbody>
        </table>
        {rows.length > limit && (
          <MoreButton label={sourceTexts.response.showMore(rows.length - limit)} onClick={() => setLimit(limit + MORE_SIZE)} />
        )}
      </section>
    </PaneFrame>
  )
}
