import { isDecimal } from '../kit'
import { conditionAt } from './definition'

/** Version 1 compares text character by character. */
export default {
  ...conditionAt(1),
  replaced: {
    differs: ({ operator }: { operator: string }, { right }: Readonly<Record<string, unknown>>) =>
      (operator === 'eq' || operator === 'ne') && !isDecimal(right) && right !== 'true' && right !== 'false'
        ? 'This version treats an address with and without its checksum, or a bytes32 symbol and its text, as different values; version 2 treats them as equal.'
        : undefined,
  },
}
