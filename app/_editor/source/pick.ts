import { formatPath, ROW } from '@/bricks/kit/confirmed/path'
import type { Confirmed } from '@/bricks/kit/confirmed/schema'
import { type Location, type Source, textAt } from '@/bricks/kit/confirmed/source'
import { mergeChoices, type SourceChoices } from '@/engine/workflow/source'

/** What the next click on the response chooses. */
export type PickMode = 'value' | 'second' | 'time' | 'timePart' | 'when' | 'where' | 'label' | 'check' | 'total'

/** The choices so far, and the settings that were last proposed from them. */
export interface Choosing {
  choices: SourceChoices
  confirmed: Confirmed | undefined
}

/** Returns the choices after a click on the field at `location`. */
export function pickField(
  { choices, confirmed }: Choosing,
  mode: Exclude<PickMode, 'second'>,
  source: Source,
  location: Location,
): SourceChoices {
  const path = formatPath(location)
  const text = textAt(source, location) ?? ''
  const changes: Record<typeof mode, SourceChoices> = {
    value: { value: path },
    time: { time: [path], dateOrder: undefined },
    timePart: { time: [...(choices.time ?? confirmed?.time?.paths ?? []), path] },
    when: { when: { [path]: text } },
    where: { where: { ...(choices.where ?? confirmed?.rows?.where), [path]: text } },
    label: { labelBy: [...(choices.labelBy ?? confirmed?.rows?.labelBy ?? []), path] },
    check: { checks: [...(choices.checks ?? Object.keys(confirmed?.checks ?? {})), path] },
    total: { totalField: path },
  }
  return mergeChoices(choices, changes[mode])
}

/** Returns the choices after a click on a column’s name. If all rows were read, that stays so. */
export function pickColumn({ choices, confirmed }: Choosing, list: Location, column: Location): SourceChoices {
  return mergeChoices(choices, { value: formatPath([...list, ROW, ...column]), ...(confirmed?.rows?.take === 'all' && { take: 'all' }) })
}

/** Returns the choices that read other rows of the same column. `cell` is the path of a value that is read now. */
export function pickRows(
  { choices, confirmed }: Choosing,
  take: NonNullable<SourceChoices['take']>,
  cell: string | undefined,
): SourceChoices {
  const before = confirmed?.rows?.take
  // The filter that found one row would hide the others, whereas that of a series still applies.
  const where = take === 'one' || before === 'one' ? undefined : (choices.where ?? confirmed?.rows?.where)
  // The newest row is still one about the same thing, which the proposal finds from the cell.
  const keepsCell = take === 'one' || (before === 'one' && (take === 'newest' || take === 'oldest' || take === 'current'))
  const value = keepsCell || !confirmed?.rows ? cell : confirmed.value.path
  return { ...choices, value: value ?? choices.value, take, where: before === 'one' && !keepsCell ? {} : where }
}

/** Whether a field holds a number, or is still empty, as a score is before its match. */
export const mayBeScore = (text: string | undefined): boolean => /^[-\d.,\s]*$/.test(text ?? '')
