import type { CodeEntry } from '../kit'

export const codes: Record<string, CodeEntry> = {
  abi_mismatch: {
    title: 'The result does not match the signature',
    cause: 'The contract’s result or event has different types, or more values, than the brick’s signature.',
    remedy: 'Check the types against the contract’s source code. For an event, also check which parameters are indexed.',
  },
  pool_unguarded: {
    title: 'A pool is read without its depth',
    cause: 'An empty pool keeps its last price, and its block is always fresh. Nothing here checks that the pool still has liquidity.',
    remedy: 'Replace this brick with Sources, and add the pool by its address.',
  },
  too_many_logs: {
    title: 'Too many events',
    cause: 'The block range contains more events than “Max events” allows.',
    remedy: 'Reduce “Block range”, narrow the filter, or raise “Max events”.',
  },
  events_missed: {
    title: 'Events between two runs are missed',
    cause: 'EVM read searches only the newest blocks, and they cover less time than the interval between runs.',
    remedy: 'Raise “Block range”, which some RPC providers allow only on paid plans, or run more often.',
  },
  answer_unscaled: {
    title: 'A feed’s answer without decimals',
    cause: 'A feed stores its answer as an integer, and EVM read outputs it unscaled: 3482.24 is read as 348224000000.',
    remedy: 'Set “Decimals” to the result of the feed’s decimals(), usually 8, or use Feed read, which does that for you.',
  },
  argument_unscaled: {
    title: 'An amount is passed without its decimals',
    cause: 'A parameter of the call seems to be in whole tokens, and the contract expects base units. “Decimals” scales only results.',
    remedy: 'Set the parameter’s decimals under “Decimals by name”, or 0 if it is already in base units.',
  },
}
