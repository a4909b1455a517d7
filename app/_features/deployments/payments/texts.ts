const count = (number: number): string => number.toLocaleString('en-US')

export const paymentTexts = {
  title: 'Payments',
  failed: 'The payments could not be loaded',
  download: 'Download CSV',
  period: { label: 'Period', all: 'All time', days: 'Choose days…', from: 'First day', to: 'Last day' },
  filter: { label: 'State', all: 'All', paid: 'Paid', unpaid: 'Unpaid' },
  columns: { date: 'Date (UTC)', id: 'Id', round: 'Round', transfer: 'Recipient and amount', state: 'State', transaction: 'Transaction' },
  to: 'To',
  none: 'No payment matches.',
  noId: 'No id',
  hashOnly: 'Only its hash is known',
  withheldId: 'Withheld',
  withheld: 'Only the owner and admins can see ids, reasons and unpaid amounts, because the deployment uses a secret.',
  total: 'Total paid',
  incompleteTotal: 'Total paid (incomplete)',
  baseUnits: (token: string) => `base units of ${token}`,
  counts: ({ paid, unpaid, markedDone }: { paid: number; unpaid: number; markedDone: number }) =>
    `${count(paid)} paid, ${count(unpaid)} unpaid${markedDone > 0 ? `, ${count(markedDone)} marked as done` : ''}`,
  newer: 'Newer',
  older: 'Older',
}
