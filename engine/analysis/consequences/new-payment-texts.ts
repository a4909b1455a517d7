/** What is known of the rows that a changed filter newly pays. */
interface NewPayments {
  jobName: string
  problem?: string | undefined
  count: number
  total: string
}

/** The words about those rows, which the deploy sheet and `phat deploy` share. */
export const newPaymentTexts = {
  unknown: (problem: string) => `A filter changes, and the rows that it newly pays could not be found out. ${problem}`,
  checkByHand: 'Before you sign, check that every row which passes the new filter is owed.',
  summary({ jobName, problem, count, total }: NewPayments): string {
    const subject = `The changed filter of the job “${jobName}”`
    if (problem !== undefined) return `${subject} may pay further rows, but they could not be found out. ${problem}`
    if (count === 0) return `${subject} adds no unpaid row of the list as it is now.`
    const rows = count === 1 ? '1 row' : `${count.toLocaleString('en-US')} rows`
    return `${subject} newly pays ${rows}${total === '' ? '' : `, with a total of ${total}`}.`
  },
  more: (count: number) => `The total includes ${count.toLocaleString('en-US')} more that are not listed.`,
}
