import { TEXT_FORMS } from '../kit/codec/text-forms'
import { type DecodeConfig, decodeAt } from './definition'

/** Version 1 keeps the NUL padding of a `bytes32` in the text. */
export default {
  ...decodeAt(1),
  replaced: {
    differs: ({ format, to }: DecodeConfig) =>
      format === 'utf8' || (to === 'text' && TEXT_FORMS.some((form) => form === format))
        ? 'This version keeps the invisible NUL padding of a bytes32 in the text, so “MKR” does not equal “MKR”; version 2 removes it.'
        : undefined,
  },
}
