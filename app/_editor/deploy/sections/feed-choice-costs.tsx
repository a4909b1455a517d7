import { centsOf, formatCents, formatWei } from '@/app/_format/gas'
import type { ChainCost, FeedChoices } from '@/app/_schemas'
import { type Column, Table } from '@/app/_ui/display/table'
import { formatCount } from '@/app/_ui/format'
import { feedTexts } from '../feed-texts'

type Option = FeedChoices['options'][number]

const texts = feedTexts.choices

/** What a chain’s feeds cost with each choice of group and history. Without `keepsAll`, the feeds exist, and their history is no choice. */
export function FeedChoiceCosts({
  cost,
  feeds,
  group,
  keepsAll,
}: {
  cost: ChainCost
  feeds: number
  group: boolean
  keepsAll: boolean | undefined
}) {
  const { choices, name, symbol, coinUsd } = cost
  if (!choices) return null
  const { options, valuesPerYear, dueTogether } = choices
  const isSelected = (option: Option) => option.group === group && option.keepsAll === keepsAll
  function formatYear({ weiPerYear }: Option): string {
    if (weiPerYear === null) return '–'
    return coinUsd === null ? `${formatWei(weiPerYear)} ${symbol}` : formatCents(centsOf(weiPerYear, coinUsd))
  }
  const columns: Column<Option>[] = [
    { id: 'choice', head: texts.choice, cell: (option) => `${texts.name(option)}${isSelected(option) ? texts.selected : ''}` },
    { id: 'gas', head: texts.gas, numeric: true, cell: ({ gasPerValue }) => formatCount(gasPerValue) },
    { id: 'year', head: texts.year, numeric: true, cell: formatYear },
  ]
  return (
    <div>
      <div className="mb-1 rounded-3 border border-line">
        <Table
          caption={texts.caption(name)}
          columns={columns}
          rows={options}
          rowKey={texts.name}
          rowClassName={(option) => (isSelected(option) ? 'font-strong' : 'text-ink-2')}
        />
      </div>
      <p className="text-2xs text-ink-3">
        {valuesPerYear === null ? texts.noYear : texts.values(formatCount(Number(valuesPerYear.toPrecision(3))))}{' '}
        {feeds > 1 && texts.due(dueTogether, feeds)} {texts.basis}
      </p>
    </div>
  )
}
