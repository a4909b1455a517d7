import type { Migrate } from '../kit'
import { TEXT_FORMS } from '../kit/codec/text-forms'

const UNPADDED = 'A text of up to 32 bytes now loses its invisible NUL padding, so the bytes32 of “MKR” gives “MKR”.'

/** Versions 1 and 2 ran with their example. Version 1 kept the padding of a text. */
export const migrate: Migrate = ({ version, settings }) => {
  const { format, to } = settings
  if (format === 'abi' || format === 'scale') return { verdict: 'same', settings: { types: 'uint256 value', ...settings } }
  const givesText = format === 'utf8' || (to === 'text' && TEXT_FORMS.some((form) => form === format))
  return version === 1 && givesText ? { verdict: 'corrected', change: UNPADDED, settings } : { verdict: 'same', settings }
}
