import { truncate } from '../../../bricks/kit'

const MAX_LENGTH = 300
const MAX_CONTEXT_LENGTH = 40

/** Shortens a text for display. If it only differs from `other` beyond the limit, the excerpt starts shortly before that difference. */
export function excerpt(text: string, other = text, maxLength = MAX_LENGTH): string {
  const context = Math.min(MAX_CONTEXT_LENGTH, Math.floor(maxLength / 3))
  let common = 0
  while (common < text.length && text[common] === other[common]) common++
  const isHidden = text !== other && Math.max(text.length, other.length) > maxLength && common > maxLength - context
  const rest = isHidden ? `…${text.slice(common - context)}` : text
  return (rest.length > maxLength ? `${truncate(rest, maxLength)}…` : rest).toWellFormed()
}
