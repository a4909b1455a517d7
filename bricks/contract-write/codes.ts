import type { CodeEntry } from '../kit'

export const codes: Record<string, CodeEntry> = {
  decimals_unset: {
    title: 'An amount without decimals',
    cause: 'The parameter receives an amount, but has no decimals set, so it is written unscaled.',
    remedy: 'Set the decimals that your contract uses, such as 8 for a price, or 0 if it takes plain integers.',
  },
  payable_unfunded: {
    title: 'A payable function gets no coins',
    cause: 'The function is payable, but Contract write calls it from the deployment’s forwarder, which never sends coins.',
    remedy: 'Use Safe calls to send coins from your Safe. If the function needs none, remove “payable” from the signature.',
  },
  id_scaled: {
    title: 'An id with decimals',
    cause:
      'The brick applies decimals to an integer that is probably not an amount. Either its name suggests an id, a tick or a count, or its type is too small for an amount.',
    remedy: 'Set its decimals to 0 under “Decimals”.',
  },
  workflow_name_suspect: {
    title: 'A workflow name that is probably mistyped',
    cause: 'The name has a space at its start or end, or looks like hex but is not 10 bytes. It is hashed exactly as it is written.',
    remedy: 'Enter the name as it is in the CRE workflow, or the receiver’s bytes10 value as 0x and 20 hexadecimal digits.',
  },
}
