// The advice of a call that can be signed again. Pages leave it out for a report whose source is read again instead.

export const RETRY_REMEDY = 'Once the report has expired, you can have the call signed again.'
/** How the owner has a call made whose slot is taken. */
export const UNPAID_REMEDY = 'Otherwise, once the report has expired, you can declare the call unpaid and have it signed again.'
export const NO_STEPS_REMEDY = 'A call that is signed again runs no steps after the write.'
export const SUMMARY_STEPS_REMEDY = 'The steps that need only its summary then run again.'

/** Removes that advice from a stored remedy. */
export const withoutRetryAdvice = (remedy: string): string =>
  [UNPAID_REMEDY, RETRY_REMEDY, NO_STEPS_REMEDY, SUMMARY_STEPS_REMEDY]
    .reduce((text, advice) => text.replace(advice, ''), remedy)
    .replace(/ {2,}/g, ' ')
    .trim()
