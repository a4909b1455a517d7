import type { CodeEntry } from '../kit'

/** The error codes of the Safe calls brick, including those that the compiler reports for it. */
export const codes: Record<string, CodeEntry> = {
  safe_unsupported: {
    title: 'The chain has no Safe',
    cause: 'Safe lists no contracts on Polkadot Hub or its test network.',
    remedy: 'Choose another chain, or use Contract write.',
  },
  target_variable: {
    title: 'A contract or spender is not fixed',
    cause: 'The Safe permits each call for one contract, and each approval for one spender. Only the recipient of a payment can vary.',
    remedy: 'Enter a fixed address. For several contracts, use one Safe calls brick for each, behind a Switch.',
  },
  target_forbidden: {
    title: 'A call to the Safe or its module',
    cause: 'A call to the Safe could change its owners, and one to the module would bypass the rules that Safe calls derives.',
    remedy: 'Call another contract. To make calls from a Safe, use the Safe calls brick.',
  },
  function_refused: {
    title: 'A function that bypasses the allowance',
    cause: 'Functions such as transferFrom, permit, setApprovalForAll and multicall can move assets that no allowance counts.',
    remedy: 'Use the actions “Send tokens” and “Approve tokens”, and list each call by itself.',
  },
  argument_invalid: {
    title: 'An argument has no valid source',
    cause: 'It refers to an item although there is no list, mixes text with a reference, or uses an input whose name or type does not fit.',
    remedy: 'Give it a fixed value, an input of its own, or a field of the item.',
  },
  pin_out_of_range: {
    title: 'A fixed argument is too long',
    cause: 'The Safe module can enforce fixed values only within the first 1,024 bytes of a call’s arguments.',
    remedy: 'Use shorter values, or a function with fewer arguments.',
  },
  payday_invalid: {
    title: 'The scheduled time cannot be this payment’s id',
    cause: '“Each scheduled time is owed” is on, but the trigger is not a schedule, or a list or the input Id already gives ids.',
    remedy: 'Turn the setting off, or use it for a single payment on a schedule, without a wired id.',
  },
  allowance_missing: {
    title: 'A call spends without an allowance',
    cause: 'Every coin or token that a job sends or approves needs a limit.',
    remedy: 'Enter an “Allowance”. Those of all calls that spend the same asset add up to one limit.',
  },
  allowance_invalid: {
    title: 'An allowance does not fit',
    cause: 'It is negative, too large to store, or smaller than the fixed amounts of one run. So an unlimited approval is refused too.',
    remedy: 'Enter what the job needs in one period, in whole tokens or coins.',
  },
  rule_too_wide: {
    title: 'The Safe enforces less than the settings suggest',
    cause:
      'A rule fixes an argument as a whole or not at all, and an allowance covers an asset, not a call. A dishonest quorum could use the difference.',
    remedy: 'Make the whole argument fixed, or move the call to another brick with its own job name. Keep the Safe’s balance small.',
  },
  sample_kept: {
    title: 'A template’s sample is used with a real Safe',
    cause: 'Nobody has the keys of a sample recipient, so a payment to it is lost. Two jobs with the sample’s name share their paid ids.',
    remedy: 'Enter the real recipients, and a job name of your own.',
  },
  job_repeated: {
    title: 'Two bricks share a job',
    cause: 'A Safe grants one set of rules to each job, so two bricks with the same chain, Safe and job name would replace each other’s.',
    remedy: 'Give each brick its own job name, or list all calls in one brick.',
  },
  payment_may_repeat: {
    title: 'A payment can be repeated',
    cause:
      'The payment has no id, or one that changes while the work stays the same: a whole response or message, a time or a random number. Work that is sent or read twice is then paid twice. Scheduled payments without an id also pile up while the Safe lacks its grant or funds.',
    remedy: 'Wire a field that names the work, such as an order number, to the input Id. After a chain read, use Perform once.',
  },
  payment_may_be_skipped: {
    title: 'Different payments can get the same id',
    cause:
      'The id is fixed, is shared by the events of a block, is only the recipient of a scheduled list’s row, or comes from state such as a Counter, which goes back after a restore or a reset. The Safe pays each id once, and skips the later payments.',
    remedy:
      'Wire a field that names the work, such as an order number, to the input Id. A fixed id is right only for a single payment. Pay a list without ids in rounds.',
  },
  not_a_list: {
    title: 'The input is not a list',
    cause: '“For each item of a list” is on, but the value at the input List is an object or a single value.',
    remedy: 'Put a JSON select before the brick that selects the array, with “Read as” set to JSON.',
  },
  item_field_missing: {
    title: 'An item lacks a field',
    cause: 'An item of the list has no value in the field that holds its id or an argument. The other items are paid.',
    remedy:
      'Check the field’s name in the settings, or leave such items out with a filter in JSON select’s path, or with “Rows where” in CSV.',
  },
  item_id_invalid: {
    title: 'An id cannot be used',
    cause: 'An id must be text of up to 200 characters, or a whole number that JSON represents exactly.',
    remedy: 'Choose another “Id field”, or have the source send its ids as text.',
  },
  item_id_repeated: {
    title: 'Two different items have the same id',
    cause: 'The chain carries out each id once, so one of them would never be paid. The other items are paid.',
    remedy: 'Choose an “Id field” that is unique, or correct the list.',
  },
  item_id_respelled: {
    title: 'An id is another spelling of a known one',
    cause:
      'It differs from a listed or paid id only in case, spaces, invisible characters or leading zeros, so it may be the same payment.',
    remedy: 'Have the source keep one spelling. If it is another payment, give it a new id, or turn on “Ids are case-sensitive”.',
  },
  recipient_invalid: {
    title: 'A recipient cannot be paid',
    cause: 'The recipient is the zero address, the Safe itself or the token’s contract. The other items are paid.',
    remedy: 'Correct the recipient, or leave the item out with a filter in JSON select’s path, or with “Rows where” in CSV.',
  },
  too_many_calls: {
    title: 'The calls do not fit in one report',
    cause: 'A report holds at most 50 calls and 9,000,000 gas. With these settings, it would exceed that.',
    remedy: 'Lower “Items per transaction” or the calls’ gas limits.',
  },
}
