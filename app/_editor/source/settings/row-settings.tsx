'use client'
import { fieldName } from '@/bricks/kit/confirmed/describe'
import { COMBINATIONS, type Combination, choicesOf, type SourceChoices } from '@/engine/workflow/source'
import type { RowRole } from '../response/marks'
import { sourceTexts } from '../texts'
import { Choice, FieldTexts, LinkButton, type SettingsProps } from './controls'

const texts = sourceTexts.rows
type Take = NonNullable<SourceChoices['take']>

/** A total is the first or one of the last rows. Any other row becomes the total through its own role. */
const TOTAL_CANDIDATES = 8

/** Returns the choices that make one row the total, or with undefined none. An earlier total is then left out. */
export const withTotalRow = (rows: readonly RowRole[], label: string | undefined): SourceChoices => ({
  totalField: '',
  roles: Object.fromEntries([
    ...rows.filter(({ role }) => role === 'total').map((row) => [row.label, 'leave-out'] as const),
    ...(label === undefined ? [] : [[label, 'total'] as const]),
  ]),
})

/** Which rows are read, how they are combined, and how they may change. Without `combine`, the workflow combines them itself. */
export function RowSettings({
  choices,
  confirmed,
  choose,
  startPicking,
  rows,
  combine,
  isRefused,
  onRead,
}: SettingsProps & {
  rows: readonly RowRole[]
  combine: Combination | undefined
  /** Whether the rows cannot be confirmed as they are chosen, for example because there are too many to list. */
  isRefused: boolean
  onRead: (take: Take, combine?: Combination) => void
}) {
  const rule = confirmed?.rows
  const take = choices.take ?? (isRefused && choices.value?.includes('[*]') ? 'all' : rule?.take) ?? 'one'
  const { one, newest, current, oldest, ...byPosition } = texts.takes
  const hasRowTime =
    confirmed?.time?.paths.some((path) => path.includes('[*]')) || take === 'newest' || take === 'oldest' || take === 'current'
  const names = {
    one,
    ...(hasRowTime && { newest, current, oldest }),
    ...(combine ? texts.combinations : { all: texts.all }),
    ...byPosition,
  }
  function read(choice: Take | Combination) {
    const combination = COMBINATIONS.find((each) => each === choice)
    const single = (['one', 'newest', 'current', 'oldest', 'first', 'last'] as const).find((each) => each === choice)
    onRead(single ?? 'all', combination)
  }
  const total = rule?.total
  const labels = [
    ...rows.filter(({ role }) => role === 'total' || role === 'leave-out').slice(-TOTAL_CANDIDATES),
    ...rows.slice(0, 1),
    ...rows.slice(-1),
  ].flatMap(({ label }) => (label === '' ? [] : [label]))
  const totals: Record<string, string> = {
    none: texts.noTotal,
    ...Object.fromEntries(labels.map((label) => [`row ${label}`, texts.totalRow(label)])),
    ...(total && 'label' in total && { [`row ${total.label}`]: texts.totalRow(total.label) }),
    ...(total && 'path' in total && { field: `“${fieldName(total.path)}”` }),
    ...(!confirmed?.csv && !confirmed?.html && { pick: texts.totalField }),
  }
  function chooseTotal(key: string) {
    if (key === 'field') return
    choose(withTotalRow(rows, key.startsWith('row ') ? key.slice(4) : undefined))
    if (key === 'pick') startPicking('total')
  }
  return (
    <>
      <Choice<Take | Combination> label={texts.read} value={take === 'all' ? (combine ?? take) : take} names={names} onChange={read} />
      {take === 'current' && (
        <Choice label={texts.valid} value={choices.valid ?? rule?.valid} names={texts.validities} onChange={(valid) => choose({ valid })} />
      )}
      <FieldTexts title={sourceTexts.fields.where} fields={choices.where ?? rule?.where ?? {}} onChange={(where) => choose({ where })} />
      {rule && <LinkButton onClick={() => startPicking('where')}>{texts.addFilter}</LinkButton>}
      {take === 'all' && (
        <>
          <Choice
            label={texts.changes}
            value={choices.changes ?? (confirmed && choicesOf(confirmed).changes)}
            names={texts.changeOptions}
            onChange={(changes) => choose({ changes })}
          />
          {confirmed?.value.as === 'decimal' && (
            <Choice
              label={texts.total}
              value={!total ? 'none' : 'label' in total ? `row ${total.label}` : 'field'}
              names={totals}
              onChange={chooseTotal}
            />
          )}
        </>
      )}
    </>
  )
}
