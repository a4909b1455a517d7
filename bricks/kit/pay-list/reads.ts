import type { ListRounds, PayList } from './schema'

/** Returns every field that is read from a row. */
export const fieldsRead = ({ id, fields, amounts }: PayList['reads']): string[] =>
  [...new Set([id, ...fields, ...amounts.map((amount) => amount.field)])].filter((name) => name !== '')

export const isInRounds = (rounds: ListRounds | undefined): boolean => rounds !== undefined && rounds.namedBy !== 'none'

/** Says what has changed in the settings since the list was confirmed, as in “the token has changed”. */
export function findOutdated({ reads, confirmed }: Pick<PayList, 'reads' | 'confirmed'>): string | undefined {
  const differs = (partOf: (side: PayList['reads']) => unknown) =>
    confirmed !== undefined && JSON.stringify(partOf(confirmed)) !== JSON.stringify(partOf(reads))
  if (differs(({ id, fields, amounts }) => [id, fields, amounts.map((amount) => amount.field)])) return 'the columns have changed'
  if (differs(({ amounts }) => amounts.map(({ token }) => token.toLowerCase()))) return 'the token has changed'
  if (differs(({ amounts }) => amounts.map(({ decimals }) => decimals))) return 'the token’s decimals have changed'
  return differs(({ chain }) => chain) ? 'the chain has changed' : undefined
}
