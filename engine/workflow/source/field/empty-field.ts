import { formatPath } from '../../../../bricks/kit/confirmed/path'
import type { Location } from '../../../../bricks/kit/confirmed/source'
import type { TextType } from '../../../../bricks/kit/confirmed/text-types'
import { proposeSource } from '../confirm-source'
import type { ConfirmedSource } from '../draw-sources'

/** The types that an empty field can have once it is filled in. */
export const EMPTY_FIELD_TYPES = ['decimal', 'text', 'bool', 'time', 'address', 'bytes32'] as const

/** One of {@link EMPTY_FIELD_TYPES}. */
export type EmptyFieldType = (typeof EMPTY_FIELD_TYPES)[number]

/**
 * Proposes how to read an empty field of a JSON response as `type`. Returns undefined if the field has a value, or if more than its type is
 * open, such as how to find its row.
 */
export function proposeEmptyField(
  text: string,
  location: Location,
  type: EmptyFieldType,
  nowMs: number,
): { source: Omit<ConfirmedSource, 'request'>; textAs: TextType | undefined; mayBeEmpty: true } | undefined {
  const isPlain = type === 'decimal' || type === 'text' || type === 'bool'
  const { response, confirmed, questions, fault } = proposeSource(
    text,
    { value: formatPath(location), as: isPlain ? type : 'text', time: [] },
    { nowMs, ignoresAnnounced: true, omitsGuesses: true },
  )
  const readsOneField = confirmed !== undefined && (confirmed.rows?.take ?? 'one') === 'one'
  if (fault?.code !== 'value_empty' || response?.format !== 'json' || !readsOneField || questions.length > 0) return undefined
  // A field’s name is no proof that its number has no fraction.
  const { whole: _, ...value } = confirmed.value
  return {
    source: { format: 'json', confirmed: { ...confirmed, value }, guards: {} },
    textAs: isPlain ? undefined : type,
    mayBeEmpty: true,
  }
}
