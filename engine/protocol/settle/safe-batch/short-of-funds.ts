import type { Hex } from 'viem'

/** The code of a payment that waits for funds. */
export const SHORT_OF_FUNDS = 'safe_short_of_funds'

/** Tells the owner what to send. `amount` has its unit, as in “0.2 ETH”. */
export const askForFunds = (amount: string, safe: Hex): string => `The Safe needs ${amount} more. Send that to ${safe}.`
