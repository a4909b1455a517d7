const NEXT_RUN = 'The next run carries a fresh report.'

/** What is known about the attempts to send a run’s expired reports. */
interface Attempts {
  /** Whether the run has stored why an attempt failed. */
  hasCause: boolean
  hasTransaction: boolean
}

/** Explains reports that have expired by the clock while their chain could not be read. Anyone may have delivered them. */
export const whyUnconfirmed = (expired: number, total: number, cause: string): Record<'reason' | 'code' | 'remedy', string> => ({
  reason:
    `${expired} of ${total} reports expired, and the chain could not be asked whether they were delivered.${cause} ` +
    'The engine keeps asking, and corrects this run if they were. Check the chain before you repeat this work another way.',
  code: 'settlement_expired',
  remedy: `Check the chain’s RPC nodes. ${NEXT_RUN}`,
})

/** Explains expired reports. Every attempt leaves a transaction or the cause of its failure, so without either the engine made none. */
export function whyExpired(reason: string, { hasCause, hasTransaction }: Attempts): Record<'reason' | 'code' | 'remedy', string> {
  const code = 'settlement_expired'
  if (hasCause) return { reason, code, remedy: `Check the chain and the relayer’s balance. ${NEXT_RUN}` }
  if (hasTransaction)
    return { reason, code, remedy: `Check that the engine was running, and then the chain and the relayer’s balance. ${NEXT_RUN}` }
  return {
    reason: `${reason} No transaction was sent, because the engine or its database was down or overloaded.`,
    code,
    remedy: `${NEXT_RUN} Deploy with a longer validity to let runs survive longer outages.`,
  }
}
