/** The codes with which the compiler demands an agreement. */
export const AGREEMENT_CODES: readonly string[] = ['settle_unagreed', 'state_unagreed']
